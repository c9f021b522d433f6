// SPDX-License-Identifier: Apache-2.0
// The view through which reports name the parts of a Java program.
#pragma once

#include <heapsum/java/view.hpp>

namespace heapsum::report {

using JavaField = java::JavaField;
using JavaView = java::JavaView;

}  // namespace heapsum::report
