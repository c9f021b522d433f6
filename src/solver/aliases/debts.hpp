// SPDX-License-Identifier: Apache-2.0
// A closure without debts has a model in which each class is an object of its own. A debt is what keeps a closure from that: a read
// that may meet a write, an open select, or a class that the bounds do not admit as a new object. Only debts split cases.
#pragma once

#include <cstdint>
#include <vector>

#include "aliases/closure.hpp"

namespace heapsum::solver::aliases {

struct Debt {
  enum class Form : std::uint8_t {
    none,
    conflict,
    read,        // which of the writes from `from` down to `last` is to `term`?
    select,      // which case does `term` take?
    identity,    // which earlier term does `term` equal, if any?
    deep,        // the same, where it must have depth `from`
    fact,        // does `fact` hold?
    consequence  // `fact` must hold
  };
  Form form = Form::none;
  TermId term = kNullTerm;
  TermId cause = kNullTerm;  // the open read, or the term that is too deep
  std::uint32_t from = 0, last = 0;
  Fact fact{};
  Why why = 0;  // why the ways to pay it are all there are

  explicit operator bool() const { return form != Form::none; }
  [[nodiscard]] bool is_conflict() const { return form == Form::conflict; }
};

/// Finds the debts of a closure. It applies what follows without a choice.
class Debts {
 public:
  Debts(Workspace& ws, Closure& c) : ws_(ws), view_(ws.view), c_(c) {}

  /// Returns the oldest debt of a definition, or of a reference that the path has followed.
  Debt followed();
  /// Returns one of the other debts, without the bounds on terms from `end` on. Requires that `followed` has found none.
  Debt remaining(TermId end);
  Debt of_definition(TermId t);
  Debt of_depth(TermId t);
  Debt of_scopes(TermId end);

 private:
  Debt of_scope(guard::Signature::Scope scope, TermId end);
  Debt of_restriction(TermId t);
  Debt of_holder(TermId t);
  Debt conflict(Why why);

  Workspace& ws_;
  const guard::TraceView& view_;
  Closure& c_;
};

inline Debt debt_of_kinds(TermId t, KindSet kinds) {
  return {.form = Debt::Form::fact, .fact = {Fact::Form::among, t, kinds}};
}

}  // namespace heapsum::solver::aliases
