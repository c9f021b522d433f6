// SPDX-License-Identifier: Apache-2.0
// Code of one program inside another.
#pragma once

#include <cstddef>

#include <heapsum/syntax/ast.hpp>

namespace heapsum::syntax {

/// Appends the expressions and the source files of `from` to those of `to`. Neither is checked yet. Returns the number to add
/// to an ExprId of `from`.
std::size_t append_expressions(Program& to, const Program& from);

}  // namespace heapsum::syntax
