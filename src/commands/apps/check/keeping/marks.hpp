// SPDX-License-Identifier: Apache-2.0
// A checker may set flags as it goes, as a walk marks the nodes that it has visited. Such a mark must not carry anything from the
// assumed run of the checker to the asserted one.
#pragma once

#include <vector>

#include <heapsum/syntax/fields.hpp>
#include <heapsum/task/task.hpp>

namespace heapsum::check {

/// `code` has the expressions of the assumed checkers. Only the inputs within the bounds of the task are tested.
bool is_mark(const task::Task& task, const std::vector<syntax::ExprId>& code,
             const syntax::FieldOf& flag);

}  // namespace heapsum::check
