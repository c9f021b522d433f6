// SPDX-License-Identifier: Apache-2.0
// One query for all cases, for the solver chain, which learns clauses. Cases alone take exponential time where many writes may
// each hit or miss, as with counters that may be aliases.
//
// A reference becomes an integer, and a read an if-then-else over the writes that it may meet. That forgets the bounds and the
// classes. So a refutation counts, but a model only proposes aliases.
#pragma once

#include <utility>
#include <vector>

#include "aliases/model_search.hpp"

namespace heapsum::solver::aliases {

struct Relaxed {
  Formula formula;     // `true` if the goal depends on no write, or on too many
  Formula congruence;  // equal objects have equal fields; most refutations do without it
  std::vector<guard::Cell<Fact>> aliases;
};

/// The closure must hold on the whole path.
Relaxed relaxed_query(Workspace& ws, guard::Terms& terms,
                      std::pair<const Closure&, const Goal&> query, std::size_t most_nodes);

}  // namespace heapsum::solver::aliases
