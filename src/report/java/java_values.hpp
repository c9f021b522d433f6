// SPDX-License-Identifier: Apache-2.0
// The reader through which conditions and pictures show the JDK's objects.
#pragma once

#include <heapsum/java/reader.hpp>
#include <heapsum/report/java_view.hpp>

namespace heapsum::report {

using JavaValues = java::Reader;

}  // namespace heapsum::report
