// SPDX-License-Identifier: Apache-2.0
#include "logic/facts.hpp"

#include <system_error>

#include <heapsum/solver/z3_solvers.hpp>
#include <heapsum/solver/z3_steps.hpp>

namespace heapsum::unfold {

Facts::Facts(Logic& logic, const Limits& limits, Costs& costs)
    : logic_(logic),
      limits_(limits),
      costs_(costs),
      solver_(solver::Z3Solvers::incremental(logic.context())) {
  constexpr unsigned kPlainSimplex = 2;  // faster than the default on queries this small
  constexpr unsigned kStepsOfEffort = 2'000;
  z3::params params(logic.context());
  params.set("rlimit", limits.of_solver.effort * kStepsOfEffort);
  params.set("auto_config", false);
  params.set("arith.solver", kPlainSimplex);
  params.set("arith.propagate_eqs", false);
  solver_.set(params);
  add(logic.axioms());
  const Budget& budget = limits.of_solver.budget;
  if (!budget.deadline && budget.cancel == nullptr && budget.memory == nullptr) return;
  try {
    watch_.emplace([&budget] { return budget.is_expired() || budget.lacks_memory(); },
                   [&logic] { logic.context().interrupt(); });
  } catch (
      const std::system_error&) {  // there are no more threads, but the effort is still limited
  }
}

void Facts::add(const Expr& fact) {
  constexpr std::uint64_t kWorkOfFact = 8;
  if (is(fact, logic_.yes)) return;
  // An evaluation may add facts for a long time between two queries. It ends as if Z3 had been interrupted.
  if (limits_.of_solver.budget.is_expired()) throw z3::exception("the time is up");
  costs_.work += kWorkOfFact;
  solver_.add(fact);
}

void Facts::push() {
  // Z3 takes the new facts in here, which can last as long as a query.
  if (watch_) watch_->begin();
  Z3_solver_push(logic_.context(), solver_);
  if (watch_) watch_->end();
  logic_.context().check_error();
  scopes_.push_back(undos_.size());
}

void Facts::pop() {
  for (; undos_.size() > scopes_.back(); undos_.pop_back()) undos_.back()();
  scopes_.pop_back();
  // This throws nothing, so a destructor may call it while an exception of Z3 passes.
  Z3_solver_pop(logic_.context(), solver_, 1);
}

bool Facts::is_stopped() const {
  return limits_.of_solver.budget.is_over() || (limits_.is_out_of_work && limits_.is_out_of_work());
}

Answer Facts::check(const Exprs& assumptions) {
  constexpr std::uint64_t kWorkOfQuery = 40, kStepsOfWork = 8;
  if (is_stopped()) return Answer::unknown;
  if (address_space_left() < solver::kRoomForQuery) throw std::bad_alloc();
  z3::expr_vector assumed(logic_.context());
  for (const Expr& one : assumptions) assumed.push_back(one);
  // Reading Z3's counter costs as much as a small query, so only a limit on work pays for it.
  const bool counts = limits_.is_out_of_work || limits_.of_solver.budget.account != nullptr;
  const std::uint64_t steps = counts ? solver::z3_steps(solver_) : 0;
  const auto begin = Budget::Clock::now();
  if (watch_) watch_->begin();
  const z3::check_result result = solver_.check(assumed);
  if (watch_) watch_->end();
  costs_.seconds += std::chrono::duration<double>(Budget::Clock::now() - begin).count();
  ++costs_.queries;
  const std::uint64_t work =
      counts ? kWorkOfQuery +
                   static_cast<std::uint32_t>(solver::z3_steps(solver_) - steps) / kStepsOfWork
             : 4 * kWorkOfQuery;
  costs_.work += work;
  limits_.of_solver.budget.charge(work);
  return result == z3::sat ? Answer::sat : result == z3::unsat ? Answer::unsat : Answer::unknown;
}

Answer Facts::admits(const Expr& goal) {
  if (is(goal, logic_.no)) return Answer::unsat;
  // Unlike a scope, an assumption lets Z3 keep what it learns.
  return check({goal});
}

Exprs Facts::core() const {
  Exprs all;
  for (const z3::expr& one : solver_.unsat_core()) all.emplace_back(one);
  return all;
}

}  // namespace heapsum::unfold
