// SPDX-License-Identifier: Apache-2.0
// Proves a Java method of a list of targets: lowers it with the abstract models, as far as the evaluation asks for code.
#pragma once

#include <cstddef>
#include <memory>

#include <heapsum/projects/target_list.hpp>
#include <heapsum/prover/prove.hpp>

namespace heapsum::prover {

struct TargetProof {
  Proof proof{};
  std::shared_ptr<const programs::Target> target{};  // whose expressions it names; may be null
};

/// Gives up on a target that lacks some inputs or checks, so a complete proof means *safe*.
TargetProof prove(const programs::TargetList& list, std::size_t method, const Limits& limits);

}  // namespace heapsum::prover
