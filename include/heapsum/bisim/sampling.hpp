// SPDX-License-Identifier: Apache-2.0
// Theorem 10 on one sampled path, for bounds at which lazy initialization cannot be enumerated.
//
// A walk has one lazy state on the left and one state of another policy on the right, and checks the relation after each step.
// If the left side leads, it takes random successors, and the right side must have each step. If the right side leads, it takes
// a random path, and lazy must take that path on one of its inputs.
#pragma once

#include <cstdint>
#include <map>

#include <heapsum/bisim/check.hpp>
#include <heapsum/explore/flow.hpp>

namespace heapsum::bisim {

/// One side of a decision, or one kind of target at a field.
struct Turn {
  enum class Kind : std::uint8_t { decision, null, alias, fresh };
  Kind kind = Kind::decision;
  std::uint32_t where = 0, which = 0;
  auto operator<=>(const Turn&) const = default;
};
using Weights = std::map<Turn, double>;

enum class Leader : std::uint8_t { left, right };

/// The same plan gives the same walk on new machines.
struct Plan {
  Leader leader = Leader::left;
  std::uint64_t seed = 0;
  Weights inherited{};  // from an earlier walk; most of them stay
};

struct Sample {
  /// Without an ended path or a disagreement, the walk was given up.
  Result result{};
  explore::FlowDigest flow{};
  Weights weights{};
  std::uint32_t depth = 0;  // of the input
  std::uint64_t work = 0;   // without that of the solvers
};

/// Requires lazy initialization on the left. `budget.is_out_of_work` gets Sample::work in place of steps.
Sample sample(const semantics::Machine& lazy, std::pair<Side, Side> sides, const Plan& plan,
              const explore::Budget& budget);

}  // namespace heapsum::bisim
