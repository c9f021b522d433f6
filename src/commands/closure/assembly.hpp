// SPDX-License-Identifier: Apache-2.0
// Builds the evidence of a search from the results of its parts. It changes none of them.
#pragma once

#include "fixpoint.hpp"
#include "pair_judge.hpp"
#include "partial_claim.hpp"
#include "refusals.hpp"

namespace heapsum::closure {

struct Parts {
  const Bench& bench;
  const Record& record;
  const Fixpoint& fixpoint;
  const Refusals& refusals;
  const PartialClaim& claim;
  const std::optional<PairJudge>& pair;
};

/// Returns the evidence at the present bounds.
Evidence evidence_of(const Parts& parts);

/// Adds what only the end of the search says to the evidence of the bounds that it claims.
Evidence completed(Evidence all, const Parts& parts);

}  // namespace heapsum::closure
