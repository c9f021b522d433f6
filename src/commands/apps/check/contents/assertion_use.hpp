// SPDX-License-Identifier: Apache-2.0
// A program is lowered with its assertions on, and most callers have them off. A statement must hold either way.
#pragma once

#include <vector>

#include <heapsum/analysis/calls.hpp>

namespace heapsum::check {

/// The method may do something else without -ea, since a condition writes or refuses. An `assert` that only calls one of the checkers does not count, since --keeps
/// judges what those write.
bool depends_on_assertions(analysis::CallGraph& code, const classfile::MethodPlace& method,
                           const std::vector<classfile::MethodPlace>& checkers);

}  // namespace heapsum::check
