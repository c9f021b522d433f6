// SPDX-License-Identifier: Apache-2.0
// The verdicts of `check --inputs built`: one row for each class, and what it rests on.
#pragma once

#include <heapsum/findings/built.hpp>
#include <heapsum/report/statements.hpp>

namespace heapsum::report {

Statements built_classes(const CheckFindings& findings);
/// Tells the user what to do about an open class. `instead` is the command for a class out of scope.
Statements next_steps(const StateSearch& search, std::string_view instead);
/// `names` are those of the command's own omissions.
Statement unchecked(const Grounds& grounds, std::vector<std::string> names, bool is_verbose);
Statements built_grounds(const CheckFindings& findings);

}  // namespace heapsum::report
