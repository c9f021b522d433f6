// SPDX-License-Identifier: Apache-2.0
// The work of a proof. The prover counts its own, and a small --max-work lowers its limits.
#pragma once

#include <cstdint>
#include <optional>

#include <heapsum/prover/prove.hpp>

#include "attempt/checked_method.hpp"

namespace heapsum::check {

/// A brief try has a small part of the work.
enum class Effort : std::uint8_t { brief, full };

struct ProofWork {
  prover::Limits own;
  std::optional<std::uint64_t> allowed{};  // by --max-work: steps, and as many units of the solver

  [[nodiscard]] prover::Limits limits() const;
  [[nodiscard]] ProofLimit reached_by(const prover::Proof& proof) const;
};

/// Returns the reason for a method that stays inconclusive; empty for `none`.
const char* sentence_of(ProofLimit limit);

}  // namespace heapsum::check
