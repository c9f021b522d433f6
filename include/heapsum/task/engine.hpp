// SPDX-License-Identifier: Apache-2.0
// The machine and solver of an exploration. Commands, the library and the tests all get theirs here.
#pragma once

#include <memory>
#include <string>

#include <heapsum/solver/chain.hpp>
#include <heapsum/task/settings.hpp>

namespace heapsum::task {

/// Returns "deferred", "listed", or "listed" with what needs that. It is empty for a policy other than the summary.
std::string sets_in_use(const syntax::Program& program, const Settings& settings,
                        const semantics::Bounds& bounds);

struct Engine {
  /// Of the settings, the policy, the sets, merging and the strategy for invariants count. The program and the terms must
  /// outlive it.
  Engine(const syntax::Program& program, const Settings& settings, const semantics::Bounds& bounds,
         guard::Terms& terms, const solver::ChainOptions& options);

  std::unique_ptr<solver::Solver> solver;
  semantics::Machine machine;
};

}  // namespace heapsum::task
