// SPDX-License-Identifier: Apache-2.0
// A `throw` is one defect, with the class of one counterexample. So its excuse must not hide an exception of another class.
#pragma once

#include <optional>

#include <heapsum/programs/target.hpp>
#include <heapsum/projects/target_list.hpp>
#include <heapsum/verdict/table.hpp>

namespace heapsum::check {

/// Returns a premise that stays open if a throw of the table may also have a class that its excuse does not cover, and that is
/// not documented itself. The list has the target.
std::optional<verdict::Premise> premise_of_thrown_classes(const programs::Target& target,
                                                          const programs::TargetList& list,
                                                          const verdict::Table& searched);

}  // namespace heapsum::check
