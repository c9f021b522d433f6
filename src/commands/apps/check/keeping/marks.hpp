// SPDX-License-Identifier: Apache-2.0
// A checker may write as it goes, as a walk marks the nodes that it has visited. Such a write must not carry anything from the
// assumed run of the checker to what follows. These functions watch the checkers on valid inputs.
#pragma once

#include <optional>
#include <set>
#include <vector>

#include <heapsum/syntax/fields.hpp>
#include <heapsum/task/task.hpp>

namespace heapsum::check {

/// `code` has the expressions of the assumed checkers. Only the inputs within the bounds of the task are tested.
bool is_mark(const task::Task& task, const std::vector<syntax::ExprId>& code,
             const syntax::FieldOf& flag);

/// On some valid input, the checkers change one of these instance fields in an object that exists already.
/// Returns nothing if no change was seen, and the search has left inputs out that are not beyond an accepted bound.
std::optional<bool> writes_if_valid(const task::Task& task, const syntax::Roles& roles,
                                    const std::set<syntax::FieldOf>& fields,
                                    const task::BoundKinds& accepted);

}  // namespace heapsum::check
