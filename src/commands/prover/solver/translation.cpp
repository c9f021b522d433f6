// SPDX-License-Identifier: Apache-2.0
#include "translation.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include <heapsum/solver/z3_solvers.hpp>
#include <heapsum/solver/z3_steps.hpp>

namespace heapsum::prover {

namespace {

constexpr unsigned kSimplex = 2;
// The clock is looked at between such portions of work.
constexpr std::uint64_t kPortion = 250'000;

}  // namespace

auto Translation::new_solver() -> z3::solver {
  z3::solver solver = heapsum::solver::Z3Solvers::incremental(context());
  solver.set("smt.arith.solver", kSimplex);
  loaded_ = {kNoTerm};
  return solver;
}

bool Translation::has_model(z3::solver& solver, const z3::expr_vector& assumed) {
  while (true) {
    meter_.check_time();
    if (address_space_left() < heapsum::solver::kRoomForQuery) throw std::bad_alloc();
    const std::uint64_t portion = std::min(kPortion, meter_.solver_work());
    if (portion == 0) throw GiveUp{"the solver ran out of work"};
    solver.set("rlimit", static_cast<unsigned>(portion));
    solver.set("timeout", meter_.milliseconds_left());
    const z3::check_result answer = solver.check(assumed);
    const std::uint64_t before = std::exchange(spent_, heapsum::solver::z3_steps(solver));
    meter_.spend_in_solver(answer == z3::unknown ? portion : spent_ - before);
    if (answer != z3::unknown) return answer == z3::sat;
  }
}

void Translation::add_facts(std::vector<Term> waiting, z3::solver& solver) {
  while (!waiting.empty()) {
    const Term term = waiting.back();
    waiting.pop_back();
    if (!loaded_.insert(term).second) continue;
    meter_.spend_in_solver(kWorkOfTerm);
    const Node node = t_[term];
    waiting.insert(waiting.end(), node.operands.begin(), node.operands.end());
    if ((node.op == Op::apply && !node.sort.is_bool) || node.op == Op::object)
      add_range(translated(term), node, solver);
    for (const Fact& fact : t_.facts_of(term)) {
      const auto known = settled.find(fact.guess);
      if (known != settled.end() && !known->second) continue;
      waiting.push_back(fact.formula);
      const z3::expr formula = translated(fact.formula);
      solver.add(known != settled.end() ? formula : z3::implies(translated(fact.guess), formula));
    }
  }
}

void Translation::add_range(const z3::expr& e, const Node& node, z3::solver& solver) {
  if (node.op == Op::object) return;
  const Sort sort = node.sort;
  solver.add(numeral(sort.range.low) <= e);
  solver.add(e <= numeral(sort.range.high));
  if (sort.is_nonzero && sort.range.low <= 0) solver.add(e != 0);
}

z3::expr Translation::fresh_literal() {
  return context().bool_const(fmt::format("c{}", ++literals_).c_str());
}
z3::expr Translation::numeral(Wide n) {
  if (const auto small = static_cast<std::int64_t>(n); small == n) return context().int_val(small);
  return context().int_val(fmt::format("{}", n).c_str());
}

z3::expr Translation::translated(Term root) {
  for (std::vector<Term> waiting{root}; !waiting.empty();) {
    const Term term = waiting.back();
    if (translations_.contains(term)) {
      waiting.pop_back();
      continue;
    }
    const Node node = t_[term];
    z3::expr_vector operands(context());
    for (const Term operand : node.operands) {
      if (operand == kNoTerm) continue;
      if (const auto at = translations_.find(operand); at != translations_.end())
        operands.push_back(at->second);
      else
        waiting.push_back(operand);
    }
    if (waiting.back() == term) translations_.emplace(term, built(node, operands));
  }
  return translations_.at(root);
}

z3::expr Translation::built(const Node& node, const z3::expr_vector& of) {
  switch (node.op) {
    case Op::truth: return context().bool_val(node.constant == 1);
    case Op::number:
    case Op::object: return numeral(node.constant);
    case Op::negation: return !of[0];
    case Op::conjunction: return of[0] && of[1];
    case Op::choice: return z3::ite(of[0], of[1], of[2]);
    case Op::equal: return of[0] == of[1];
    case Op::at_most: return of[0] <= of[1];
    case Op::sum: return of[0] + of[1];
    case Op::product: return numeral(node.constant) * of[0];
    case Op::floor: return of[0] / numeral(node.constant);
    case Op::apply: break;
  }
  z3::sort_vector domain(context());
  for (const z3::expr& argument : of) domain.push_back(argument.get_sort());
  return context().function(context().int_symbol(static_cast<int>(node.constant)), domain,
                            node.sort.is_bool ? context().bool_sort() : context().int_sort())(of);
}

}  // namespace heapsum::prover
