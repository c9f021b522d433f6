// SPDX-License-Identifier: Apache-2.0
// The call by which a driver tries whether a structure refuses to be changed (callers/writers.hpp).
#pragma once

#include "script.hpp"

namespace heapsum::drivers {

/// `receiver` is a slot. The expression has no text.
Expression call_of_writer(std::size_t receiver, const classfile::MethodPlace& writer);

}  // namespace heapsum::drivers
