// SPDX-License-Identifier: Apache-2.0
// The machine and solver of an exploration. Commands, the library and the tests all get theirs here.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include <heapsum/solver/chain.hpp>
#include <heapsum/task/settings.hpp>

namespace heapsum::unfold {
class Unfolder;
}

namespace heapsum::task {

struct Task;

/// Returns "deferred", "listed", or "listed" with what needs that. It is empty for a policy other than the summary.
std::string sets_in_use(const syntax::Program& program, const Settings& settings,
                        const semantics::Bounds& bounds);

struct Engine {
  /// Of the settings, the policy, the sets, merging and the strategy for invariants count. The program and the terms must
  /// outlive it.
  Engine(const syntax::Program& program, const Settings& settings, const semantics::Bounds& bounds,
         guard::Terms& terms, const solver::ChainOptions& options);
  /// That of the task, whose invariant may be unfolded. An unfolding asks the function, if it is set, before each query.
  Engine(const Task& task, guard::Terms& terms, const solver::ChainOptions& options,
         std::function<bool()> is_out_of_work);

  unfold::Unfolder* unfolder = nullptr;  // the solver, if it unfolds an invariant
  std::unique_ptr<solver::Solver> solver;
  semantics::Machine machine;
};

}  // namespace heapsum::task
