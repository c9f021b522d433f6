// SPDX-License-Identifier: Apache-2.0
// One symbolic exploration, kept whole: the table of formulas and every ended state.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include <heapsum/explore/engine.hpp>
#include <heapsum/explore/merging.hpp>
#include <heapsum/solver/chain.hpp>
#include <heapsum/task/engine.hpp>
#include <heapsum/task/work.hpp>

#include "judge/trace_reading.hpp"

namespace heapsum::testing {

/// A policy, and the sets of a summary.
struct Explorer {
  constexpr Explorer(semantics::PolicyName of, task::Sets with = task::Sets::listed)
      : name(of), sets(with) {}
  semantics::PolicyName name;
  task::Sets sets;
};
inline constexpr Explorer kListed{semantics::PolicyName::summary};
inline constexpr Explorer kDeferred{semantics::PolicyName::summary, task::Sets::deferred};

struct Explored {
  std::unique_ptr<guard::Terms> terms = std::make_unique<guard::Terms>();
  std::shared_ptr<task::Engine> engine;
  std::shared_ptr<solver::Solver> solver;
  std::vector<semantics::Config> ended;
  explore::Result result;
  semantics::RuleCounts fired{};
  mutable std::map<const semantics::Config*, semantics::deferred::Expansion> expansions;
};

/// Beyond this an exploration stops, as interrupted, out of paths or out of work. A random program
/// may be a query that is hard for every solver: one that is not answered within the work counts as out
/// of work.
struct Effort {
  std::optional<std::uint64_t> most_paths, most_steps;
  std::optional<task::Work> most_work;
  std::size_t table_rows = 0;  // of the solver; 0: as in a run

  /// One query may take all the work.
  [[nodiscard]] solver::ChainOptions chain_options() const {
    solver::ChainOptions options;
    options.limits.effort = static_cast<unsigned>(most_work.value_or(0) / task::kWorkOfEffort);
    options.table_rows = table_rows;
    return options;
  }
  [[nodiscard]] bool is_out_of_work(std::uint64_t steps, const solver::Solver& asked) const {
    return most_work &&
           task::work_of(steps, asked.stats(), chain_options().limits.effort) >= *most_work;
  }
};

/// Returns the machine and solver that `heapsum run` has with these options.
std::shared_ptr<task::Engine> engine_for(const syntax::Program& program, Explorer policy,
                                         const semantics::Bounds& bounds, guard::Terms& terms,
                                         const Effort& effort,
                                         explore::Merge merge = explore::Merge::none);

/// `ended` is one of e.ended, under any policy and with any sets.
std::optional<Instance> instance_of(const syntax::Program& program, const Explored& e,
                                    const semantics::Config& ended,
                                    const semantics::InputHeap& heap);

Explored explored(const syntax::Program& program, Explorer policy, const semantics::Bounds& bounds,
                  const Effort& effort = {});
/// Of flows that came together at one place, so many are told one by one.
inline constexpr std::size_t kMostCases = 16;

/// The same with states that meet joined, policy summary. `look`, if there is one, sees each state that the search takes
/// up, joined ones among them; `joins` sees each of two that are joined before.
using Look = std::function<void(Explored&, const semantics::Config&)>;
Explored explored_merged(const syntax::Program& program, const semantics::Bounds& bounds,
                         explore::Merge merge, const Effort& effort = {}, const Look& look = {},
                         const Look& joins = {});

}  // namespace heapsum::testing
