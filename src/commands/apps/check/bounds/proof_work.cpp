// SPDX-License-Identifier: Apache-2.0
#include "proof_work.hpp"

#include <algorithm>
#include <utility>

namespace heapsum::check {

prover::Limits ProofWork::limits() const {
  if (!allowed) return own;
  return {std::min(own.steps, *allowed), std::min(own.solver_work, *allowed), own.budget};
}

/// The own limit on steps only says that the code is too large for a proof, as the JDK's often is.
ProofLimit ProofWork::reached_by(const prover::Proof& proof) const {
  if (proof.is_complete()) return ProofLimit::none;
  if (proof.why_not == prover::kBudgetIsOver || proof.exhausted != prover::Exhausted::nothing) {
    if (own.budget.is_cancelled()) return ProofLimit::interrupt;
    if (own.budget.is_late()) return ProofLimit::timeout;
  }
  if (proof.exhausted == prover::Exhausted::nothing) return ProofLimit::none;
  if (proof.exhausted == prover::Exhausted::steps)
    return limits().steps < own.steps ? ProofLimit::max_work : ProofLimit::none;
  return limits().solver_work < own.solver_work ? ProofLimit::max_work : ProofLimit::own;
}

const char* sentence_of(ProofLimit limit) {
  switch (limit) {
    case ProofLimit::none: return "";
    case ProofLimit::own: return "a proof ran out of work at the prover's own limit";
    case ProofLimit::max_work: return "a proof ran out of work; a higher --max-work gives it more";
    case ProofLimit::timeout: return "a proof ran out of time; a higher --timeout gives it more";
    case ProofLimit::interrupt: return "a proof was interrupted";
  }
  std::unreachable();
}

}  // namespace heapsum::check
