// SPDX-License-Identifier: Apache-2.0
#include <heapsum/task/engine.hpp>

#include <heapsum/semantics/deferred.hpp>
#include <heapsum/solver/traces.hpp>
#include <heapsum/syntax/assumptions.hpp>
#include <heapsum/task/task.hpp>
#include <heapsum/unfold/unfolder.hpp>

namespace heapsum::task {
namespace {

/// Returns what keeps the paths from being explored one by one, or nothing.
std::string_view other_strategy(const syntax::Program& program, const Settings& settings) {
  const auto assumes = [](const syntax::Expr& e) {
    return std::holds_alternative<syntax::Assume>(e.node);
  };
  if (settings.merge == explore::Merge::all ||
      (settings.merge == explore::Merge::calls && std::ranges::any_of(program.exprs, assumes)))
    return "merging";
  return settings.invariant == Invariant::search && syntax::has_assumptions(program)
             ? "--invariant search"
             : "";
}

bool is_plain_summary(const syntax::Program& program, const Settings& settings) {
  return settings.mode.policy == semantics::PolicyName::summary &&
         other_strategy(program, settings).empty();
}

std::string_view need_of_listed(const syntax::Program& program, const Settings& settings,
                                const semantics::Bounds& bounds) {
  const std::string_view strategy = other_strategy(program, settings);
  return strategy.empty() ? semantics::deferred::obstacle(program, bounds) : strategy;
}

std::unique_ptr<solver::Solver> solver_for(const syntax::Program& program, const Settings& settings,
                                           const semantics::Bounds& bounds, guard::Terms& terms,
                                           solver::ChainOptions options) {
  constexpr std::size_t kTableRows = 131072, kJavaRowsWithNumbers = 16;
  if (!is_plain_summary(program, settings)) return solver::make_chain(terms, options);
  if (settings.sets != Sets::listed && need_of_listed(program, settings, bounds).empty())
    return solver::make_trace_solver(terms, options);
  // The JDK's code tests many numbers, and each test may split every row. So Java has a table only for its aliases, and none
  // where it merely falls back on listed sets.
  const bool is_java = program.is_from_class_files();
  if (options.table_rows == 0 && (!is_java || need_of_listed(program, settings, bounds).empty()))
    options.table_rows = kTableRows;
  if (is_java) options.table_rows_with_numbers = kJavaRowsWithNumbers;
  return solver::make_chain(terms, options);
}

semantics::Bounds with_sharing(const syntax::Program& program, const Settings& settings,
                               semantics::Bounds bounds) {
  constexpr std::uint32_t kSharesFrom = 4;
  if (is_plain_summary(program, settings) && settings.shares_choices && !bounds.has_published_rule)
    bounds.shares_from = std::min(bounds.shares_from, kSharesFrom);
  return bounds;
}

/// An unfolding counts k in levels of the invariant, so the machine has no k.
semantics::Bounds of_machine(const Task& task) {
  semantics::Bounds bounds = with_sharing(task.explored_program(), task.settings, task.bounds);
  if (task.unfolded) bounds.k = semantics::kUnbounded;
  return bounds;
}

}  // namespace

std::string sets_in_use(const syntax::Program& program, const Settings& settings,
                        const semantics::Bounds& bounds) {
  if (settings.mode.policy != semantics::PolicyName::summary) return {};
  if (settings.sets == Sets::listed) return "listed";
  const std::string_view need = need_of_listed(program, settings, bounds);
  return need.empty() ? "deferred" : "listed, for " + std::string(need);
}

Engine::Engine(const syntax::Program& program, const Settings& settings,
               const semantics::Bounds& bounds, guard::Terms& terms,
               const solver::ChainOptions& options)
    : solver(solver_for(program, settings, bounds, terms, options)),
      machine(program, settings.mode.policy, with_sharing(program, settings, bounds), terms,
              *solver) {}

Engine::Engine(const Task& task, guard::Terms& terms, const solver::ChainOptions& options,
               std::function<bool()> is_out_of_work)
    : solver([&]() -> std::unique_ptr<solver::Solver> {
        auto plain =
            solver_for(task.explored_program(), task.settings, of_machine(task), terms, options);
        if (!task.unfolded) return plain;
        auto unfolding =
            unfold::make_unfolder({task.program(), *task.unfolded->plan, terms}, std::move(plain),
                                  {task.bounds.k, options.limits, std::move(is_out_of_work)});
        unfolder = unfolding.get();
        return unfolding;
      }()),
      machine(task.explored_program(), task.settings.mode.policy, of_machine(task), terms,
              *solver) {}

}  // namespace heapsum::task
