// SPDX-License-Identifier: Apache-2.0
// Evaluates code of an invariant without forks: both sides of each branch run, and their values are merged.
//
// Other methods are inlined, and so is a recursion on null or on the current root. Any other recursive call goes to the
// caller's `Hooks`. So an evaluation covers one level.
#pragma once

#include <functional>

#include <heapsum/semantics/outcome.hpp>

#include "logic/rewriter.hpp"

namespace heapsum::unfold {

/// A place at which the invariant may end in an error.
struct Site {
  semantics::OutcomeKind kind = semantics::OutcomeKind::null_dereference;
  syntax::ExprId where{};
  auto operator<=>(const Site&) const = default;
};

/// Each guard is the condition under which this level gets to the read, the call or the error, if no earlier error ends it.
/// The hooks are called in the order of every execution.
struct Hooks {
  Reader read;
  /// Returns the results. Under the guard the root is not null, and it is never an `if`.
  std::function<Exprs(RecursionId, const Exprs& arguments, const Expr& guard)> call;
  std::function<void(const Site&, const Expr& guard)> fail;
  /// True if the reference is known not to be null. Unset: never.
  std::function<bool(const Expr&)> is_object{};
  /// Is told of each comparison of two references, neither of which is `null`.
  std::function<void(const Expr&, const Expr&)> compare{};
  /// Is asked at each arithmetic operation, which overflows at most under this condition. Unset: all may.
  std::function<bool(syntax::ExprId, const Expr& overflows)> may_wrap{};
  /// For the search for roots: each recursive call goes to `call` as it is.
  bool has_roots = true;
};

/// These throw a `Misfit` at code that cannot be folded. Once a program has a plan, only a rare use of a box does that.

/// Requires: the root is not null.
Exprs evaluated(Logic& logic, const Hooks& hooks, RecursionId recursion, const Exprs& arguments);
/// The first argument is the receiver, or null for a static method. The result of a recursive method is that of a call.
Expr evaluated(Logic& logic, const Hooks& hooks, syntax::MethodId method, const Exprs& arguments);
/// States each assumption of the entry through `fail`. `roots` has the receiver and the arguments.
void assume_invariants(Logic& logic, const Hooks& hooks, const Exprs& roots);

}  // namespace heapsum::unfold
