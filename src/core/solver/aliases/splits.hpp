// SPDX-License-Identifier: Apache-2.0
// Case splits. A closure that needs none has a model in which each class is an object of its own. So the solver splits only where
// that model would be wrong: at a read that may meet a write, at an open select, and at a class that the bounds or its field do
// not admit as a new object.
#pragma once

#include <cstdint>

#include "aliases/closure.hpp"

namespace heapsum::solver::aliases {

/// An open case split. The branches of each kind exclude each other, and one of them holds (branches.hpp).
struct Split {
  enum class Kind : std::uint8_t {
    /// With the writes w₁ … wₙ from `from` down to `last`:  ⋁ᵢ (term = base(wᵢ) ∧ ⋀ⱼ<ᵢ term ≠ base(wⱼ))  ∨  ⋀ᵢ term ≠ base(wᵢ)
    read_over_write,
    /// With the cases (gᵢ, vᵢ) of the term:  ⋁ᵢ (gᵢ ∧ term = vᵢ)
    select,
    /// ⋁ y ≤ term (fresh(y) ∧ term = y)
    alias,
    /// The same for the y whose depth can be `from` or more. Only the search for an input beyond the bounds uses it.
    depth,
    /// fact ∨ ¬fact
    atom,
    /// fact: a lemma with one branch
    implied,
    // These say why there is no split.
    none,
    conflict,
    out_of_work
  };
  static constexpr std::size_t kKinds = static_cast<std::size_t>(Kind::none);

  Kind kind = Kind::none;
  TermId term = kNullTerm;
  TermId cause = kNullTerm;  // the open read of a reference, or the term that is too deep
  std::uint32_t from = 0, last = 0;
  Fact fact{};
  Why why = 0;  // the reasons why there is no other branch

  explicit operator bool() const { return kind != Kind::none; }
  [[nodiscard]] bool is_conflict() const { return kind == Kind::conflict; }
};

/// Finds the splits that the references of a closure need. It applies what follows without a choice.
class Splits {
 public:
  /// `followed` gives up when the workspace's work has passed `end`.
  Splits(Workspace& ws, Closure& c, std::uint64_t end = ~std::uint64_t{0})
      : ws_(ws), view_(ws.view), c_(c), end_(end) {}

  /// Returns the oldest split for a definition, or for a reference that the path has followed.
  Split followed();
  /// Returns one of the other splits, without the bounds on terms from `end` on. Requires that `followed` has found none.
  Split remaining(TermId end);
  Split of_definition(TermId t);
  Split of_depth(TermId t);
  Split of_scopes(TermId end);

 private:
  Split of_scope(guard::Signature::Scope scope, TermId end);
  Split of_select(TermId t);
  Split of_restriction(TermId t);
  Split of_holder(TermId t);
  Split conflict(Why why);

  Workspace& ws_;
  const guard::TraceView& view_;
  Closure& c_;
  std::uint64_t end_;
};

inline Split split_on_kinds(TermId t, KindSet kinds) {
  return {.kind = Split::Kind::atom, .fact = {Fact::Form::among, t, kinds}};
}

}  // namespace heapsum::solver::aliases
