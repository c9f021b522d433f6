// SPDX-License-Identifier: Apache-2.0
// Normal forms of sums. Integers wrap, so they form a ring, and summands can be collected and cancelled. A stage that sees only
// bits or opaque terms would have to search for that: (a - b) + (b - a) = 0 takes a SAT solver seconds.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include <heapsum/guard/formula.hpp>

namespace heapsum::solver {

/// constant + Σ plus - Σ minus, modulo the width. No term occurs twice.
struct LinearForm {
  struct Summand {
    guard::NumberTerm term;
    std::int64_t factor;
  };
  std::int64_t constant = 0;
  std::vector<Summand> plus{}, minus{};
};

/// Returns the form of a - b if a summand cancels in it, in whole or in part. It looks at a bounded number of nodes.
std::optional<LinearForm> cancelled(const guard::Terms& terms, guard::NumberTerm a,
                                    guard::NumberTerm b);
inline std::optional<LinearForm> cancelled(const guard::Terms& terms, guard::NumberTerm t) {
  return cancelled(terms, t, guard::literal_like(t, 0));
}

/// Returns the term without the summands that cancel.
guard::NumberTerm normalized(guard::Terms& terms, guard::NumberTerm t);
/// Returns a = b without the summands that both sides have.
guard::Formula normalized_equation(guard::Terms& terms, guard::NumberTerm a, guard::NumberTerm b);

}  // namespace heapsum::solver
