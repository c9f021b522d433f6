// SPDX-License-Identifier: Apache-2.0
// Tells the loops that fail to end from those that are not meant to end within one thread's call.
#pragma once

#include <string_view>
#include <vector>

#include <heapsum/classfile/class_path.hpp>

#include "argument_flow.hpp"

namespace heapsum::blame {

/// Takes the user's lines on the stack of a run that does not end, the innermost first. `is_in_callee`: the run is inside a
/// library. Returns why that is no defect, or an empty string.
std::string_view excuse_of_endless_run(classfile::ClassPath& classes,
                                       const std::vector<CodeLine>& lines, bool is_in_callee);

}  // namespace heapsum::blame
