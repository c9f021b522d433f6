// SPDX-License-Identifier: Apache-2.0
// Expressions of a lowered program as what they are expected to be.
#pragma once

#include <optional>
#include <string_view>
#include <variant>

#include <heapsum/syntax/ast.hpp>

namespace heapsum::report {

/// Null: it is another expression.
template <typename T>
const T* as(const syntax::Program& program, syntax::ExprId at) {
  return std::get_if<T>(&program[at].node);
}

/// True if lowering generated the expression's method, which no source has.
inline bool is_in_model(const syntax::Program& program, syntax::ExprId at) {
  return program.source.file_at(program[at].where.begin).ends_with("(model)");
}

/// Returns what a temporary variable holds where it is read: it is written shortly before.
inline std::optional<syntax::ExprId> held_by(const syntax::Program& program,
                                             std::string_view variable, syntax::ExprId read) {
  constexpr std::size_t kNear = 2000;
  for (std::size_t i = read.index(); i-- > 0 && read.index() - i < kNear;)
    if (const auto* e = as<syntax::Assign>(program, syntax::ExprId(i));
        e != nullptr && e->variable == variable)
      return e->value;
  return {};
}

}  // namespace heapsum::report
