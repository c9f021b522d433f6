// SPDX-License-Identifier: Apache-2.0
// The verdicts of `check --inputs built`: one row for each class, and what it rests on.
#pragma once

#include <heapsum/findings/built.hpp>

namespace heapsum::report {

void write_built_classes(const CheckFindings& findings, std::ostream& out);
/// Tells the user what to do about an open class. `instead` is the command for a class out of scope.
void write_next_steps(const StateSearch& search, std::string_view instead, std::ostream& out);
/// `names` are those of the command's own omissions.
void write_unchecked(const Grounds& grounds, std::vector<std::string> names, bool is_verbose,
                     std::ostream& out);
void write_built_grounds(const CheckFindings& findings, std::ostream& out);

}  // namespace heapsum::report
