// SPDX-License-Identifier: Apache-2.0
// Java's names for the variables and members of a lowered program.
#pragma once

#include <heapsum/lower/origin.hpp>

namespace heapsum::report {

using JavaCall = lower::MethodRole;
inline constexpr auto& is_in_model = lower::is_in_model;
inline constexpr auto& kind_of_call = lower::role_by_name;
inline constexpr auto& java_variable = lower::source_variable;
inline constexpr auto& java_member = lower::source_member;

}  // namespace heapsum::report
