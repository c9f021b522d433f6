// SPDX-License-Identifier: Apache-2.0
// The prover runs before the search of a Java method. After a complete proof the search is brief, and a confirmed defect still
// wins. Otherwise the method is decided once the search has confirmed each open obligation.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <vector>

#include <heapsum/task/ladder.hpp>

#include "../method.hpp"
#include "targets/supply.hpp"

namespace heapsum::check {

/// Several threads may use it, each with another method.
class Proofs {
 public:
  using Search = std::function<CheckedMethod(const task::Rung&)>;

  explicit Proofs(Supply& targets) : targets_(targets), slots_(targets.size()) {}

  /// Returns the result of the search, with what the method's proof adds to it.
  CheckedMethod around(std::size_t at, const task::Rung& rung, bool may_prove,
                       const Search& search);

 private:
  struct Slot {
    std::optional<report::Proof> proof{};
    ProofLimit limit = ProofLimit::none;
    lower::JavaNames grounds{};     // of its program
    task::Clock::duration given{};  // to the last try, which ran out of time
  };

  /// Returns false if the time ran out.
  bool try_proof(std::size_t at, const task::Rung& rung);
  /// Returns whether the proof decides the method.
  bool apply(std::size_t at, CheckedMethod& searched);

  Supply& targets_;
  std::vector<Slot> slots_;
};

}  // namespace heapsum::check
