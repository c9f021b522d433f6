// SPDX-License-Identifier: Apache-2.0
// Proves a Java method of a list of targets: lowers it with the abstract models, as far as the evaluation asks for code.
#pragma once

#include <cstddef>
#include <memory>

#include <heapsum/programs/target_list.hpp>
#include <heapsum/prover/prove.hpp>

namespace heapsum::prover {

struct TargetProof {
  Proof proof{};
  std::shared_ptr<const programs::Target> target{};  // whose expressions it names; may be null
};

/// Returns why a proof of the program would not cover its method: it lacks some inputs or some checks.
std::optional<std::string> gap_of(const programs::Target& target);

/// Gives up on a target with a gap, so a complete proof means *safe*.
TargetProof prove(const programs::TargetList& list, std::size_t method, const Limits& limits);

}  // namespace heapsum::prover
