// SPDX-License-Identifier: Apache-2.0
// A remainder is an invariant without the loops and recursions that check its first structures.
//
// A state that would fork in such a pass goes to all exits of the pass instead (exits.hpp). Each valid input takes one of them, so
// it satisfies the remainder too.
#pragma once

#include <set>
#include <vector>

#include <heapsum/semantics/machine.hpp>

#include "completions/passes.hpp"

namespace heapsum::explore {

class Remainders {
 public:
  /// The passes that one remainder lacks.
  using Skipped = std::set<Pass::Id>;

  /// The machine has a lazy policy. Its program assumes the invariant and ends, and has_read_only_assumptions.
  explicit Remainders(semantics::Machine& machine)
      : machine_(machine), passes_(machine.program()) {}

  /// Returns a remainder for each structure but the first. A structure begins with a pass that first forks on a reference at which
  /// no earlier pass has begun. That is a guess, and a wrong one costs only time.
  std::vector<Skipped> find();
  /// Takes states at the invariant's entry, and runs them up to the first pass that the remainder has.
  std::vector<semantics::Config> start(const Skipped& skipped,
                                       std::vector<semantics::Config> at_entry);

 private:
  std::vector<semantics::Config> sides_of_next_fork(semantics::Config& c);
  std::optional<Pass> repeating_pass(const semantics::Config& c);

  semantics::Machine& machine_;
  Passes passes_;
};

}  // namespace heapsum::explore
