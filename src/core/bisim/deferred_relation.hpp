// SPDX-License-Identifier: Apache-2.0
// The representation relation for deferred sets. On the input of the lazy state, the literals of the trace say what the lazy path
// says, the same references have been read, and each value and field is the lazy one. At the end of a path the expansion is
// checked too: one location exists for each lazy object, and in each field the one guard that holds leads to the lazy value.
#pragma once

#include <optional>

#include <heapsum/semantics/expansion.hpp>

#include "interpretation.hpp"
#include "wording.hpp"

namespace heapsum::bisim {

class DeferredRelation {
 public:
  DeferredRelation(const guard::Terms& left, const semantics::Machine& right)
      : machine_(right), words_(right.program()), interpreter_(left, right) {}

  /// Returns the expansion if the state has ended and is small enough; its size is quadratic.
  [[nodiscard]] std::optional<semantics::deferred::Expansion> expansion_of(
      const semantics::Config& right, std::size_t most_terms = 24) const;
  /// `before` is the evidence of the predecessors, or null.
  Relation relates(const semantics::Config& left, const semantics::Config& right,
                   const std::optional<semantics::deferred::Expansion>& expansion,
                   const Evidence* before);

 private:
  const semantics::Machine& machine_;
  Wording words_;
  Interpreter interpreter_;
};

}  // namespace heapsum::bisim
