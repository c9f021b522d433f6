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

/// A doomed method was skipped there, so the invariant need not return.
inline constexpr Site kSkipped{semantics::OutcomeKind::cut};

/// The heap of code that may write and allocate. A guard is the condition under which the evaluation gets there.
///
/// There is one heap for both sides of a branch, so an effect has to decide its guard. `known` then tells the other side that
/// it is dead.
class Effects {
 public:
  Effects() = default;
  Effects(const Effects&) = delete;
  Effects& operator=(const Effects&) = delete;
  virtual ~Effects() = default;

  /// Returns the condition without the parts that are decided.
  virtual Expr known(const Expr& condition) = 0;
  virtual void write(const syntax::WriteField& e, const Expr& holder, const Expr& value,
                     const Expr& guard) = 0;
  /// Returns nothing for a class that the heap cannot hold.
  virtual std::optional<Expr> allocated(syntax::ClassId of) = 0;
  virtual Expr same(const Expr& a, const Expr& b) = 0;
  virtual Expr unknown(syntax::Type type) = 0;
  /// Returns the result of a call whose body need not run.
  virtual std::optional<Expr> instead_of(syntax::MethodId m, const Exprs& arguments,
                                         const Expr& guard) = 0;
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
  Effects* effects = nullptr;  // unset: the code must have none
  /// Is told of a call of a skipped method, and may give its result.
  std::function<std::optional<Expr>(syntax::MethodId, const Exprs& arguments, const Expr& guard)>
      skip{};
  /// Gives the result of a call on the set of visited nodes. Unset: each node is new.
  std::function<Expr(syntax::Roles::OnSet, const Exprs& arguments, const Expr& guard)> visit{};
  /// The calls that lead to the current expression, the outermost first. The evaluation keeps it up to date.
  std::vector<syntax::MethodId>* calls = nullptr;
  /// Collects the obstacles, after each of which the evaluation goes on with some value. Unset: the first is thrown.
  std::vector<Misfit>* obstacles = nullptr;
};

/// These throw a `Misfit` at code that cannot be folded. Once a program has a plan, only a rare use of a box does that.

/// Requires: the root is not null.
Exprs evaluated(Logic& logic, const Hooks& hooks, RecursionId recursion, const Exprs& arguments);
/// The first argument is the receiver, or null for a static method. The result of a recursive method is that of a call.
Expr evaluated(Logic& logic, const Hooks& hooks, syntax::MethodId method, const Exprs& arguments);
/// Makes each call of a doomed method an error at `kSkipped`, under the condition that `may_fail` returns.
void doubt_skipped(Logic& logic, Hooks& hooks, std::function<Expr()> may_fail);

/// States each assumption of the entry through `fail`. `roots` has the receiver and the arguments.
void assume_invariants(Logic& logic, const Hooks& hooks, const Exprs& roots);

}  // namespace heapsum::unfold
