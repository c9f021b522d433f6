// SPDX-License-Identifier: Apache-2.0
// Intrinsics: static methods with the attribute :intrinsic, which the machine computes in one step, as a term or a guarded set,
// where their bodies would fork. The bodies are their meaning (src/java/models/required/java/lang/HeapsumIntrinsics.java).
// A method is recognised by its name up to the first '-', and by its types.
#pragma once

#include <functional>
#include <optional>
#include <span>

#include "step.hpp"

namespace heapsum::semantics::intrinsics {

struct Call {
  const Step& s;
  Config& c;
  const syntax::Method& method;
  std::span<const Value> arguments;

  [[nodiscard]] Formula truth(std::size_t i) const { return std::get<Formula>(arguments[i]); }
  [[nodiscard]] NumberTerm number(std::size_t i) const {
    return std::get<NumberTerm>(arguments[i]);
  }
  [[nodiscard]] Reference reference(std::size_t i) const {
    return c.current(std::get<Reference>(arguments[i]));
  }
};

/// Nothing: the body must run.
using Returned = std::optional<Value>;

struct Intrinsic;
/// Returns null for an ordinary method.
const Intrinsic* find(const syntax::Program& program, MethodId m);

/// Returns the result if it needs neither a fork nor a query.
Returned at_once(const Intrinsic& intrinsic, const Call& call);

/// Hands each successor of the state to `then`. Only the lazy policies have more than one.
void apply(const Intrinsic& intrinsic, const Call& call, syntax::ExprId at,
           const std::function<void(Config&, Returned)>& then);

// searches.cpp
Returned same_chars(const Call& call);
Returned occurs_at(const Call& call);
Returned first_occurrence(const Call& call);
Returned last_occurrence(const Call& call);
Returned first_between(const Call& call);
Returned last_between(const Call& call);
Returned mismatch(const Call& call);
Returned look_up(const Call& call);

// copies.cpp
Returned element(const Call& call);
Returned slice(const Call& call);
Returned joined(const Call& call);
Returned with_tail(const Call& call);

}  // namespace heapsum::semantics::intrinsics
