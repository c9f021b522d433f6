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
#include <heapsum/task/work.hpp>

namespace heapsum::testing {

struct Explored {
  std::unique_ptr<guard::Terms> terms = std::make_unique<guard::Terms>();
  std::unique_ptr<solver::Solver> solver;
  std::vector<semantics::Config> ended;
  explore::Result result;
  semantics::RuleCounts fired{};
};

/// Beyond this an exploration stops, as interrupted, out of paths or out of work. A random program
/// may be a query that is hard for every solver: one that is not answered within the work counts as out
/// of work.
struct Effort {
  std::optional<std::uint64_t> most_paths, most_steps;
  std::optional<task::Work> most_work;
  std::size_t table_rows = 0;  // of the solver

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

Explored explored(const syntax::Program& program, semantics::PolicyName policy,
                  const semantics::Bounds& bounds, const Effort& effort = {});
/// Of flows that came together at one place, so many are told one by one.
inline constexpr std::size_t kMostCases = 16;

/// The same with states that meet joined, policy summary. `look`, if there is one, sees each state that the search takes
/// up, joined ones among them; `joins` sees each of two that are joined before.
using Look = std::function<void(Explored&, const semantics::Config&)>;
Explored explored_merged(const syntax::Program& program, const semantics::Bounds& bounds,
                         explore::Merge merge, const Effort& effort = {}, const Look& look = {},
                         const Look& joins = {});

}  // namespace heapsum::testing
