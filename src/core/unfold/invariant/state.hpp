// SPDX-License-Identifier: Apache-2.0
// The state of an evaluation without forks, and how two such states are merged.
#pragma once

#include <optional>

#include "logic/logic.hpp"

namespace heapsum::unfold {

struct State {
  Expr guard;                                 // the executions that get here
  std::vector<std::optional<Expr>> locals{};  // by slot
  Exprs known{};                              // literals that the guard implies

  /// Returns true or false if `known` decides the condition, and else the condition.
  [[nodiscard]] Expr simplified(const Logic& logic, const Expr& condition) const;
  /// Keeps the executions on which the condition holds.
  void assume(const Logic& logic, const Expr& condition);
};

/// A state with the value that it has computed. A dead state needs none.
struct Valued {
  State state;
  Exprs values{};
};

/// `first` holds on the executions of a, and on none of b.
Valued merged(const Logic& logic, const Expr& first, Valued a, const Valued& b);
/// Requires: there is one at least, and their guards exclude each other.
Valued merged(const Logic& logic, const std::vector<Valued>& all);

}  // namespace heapsum::unfold
