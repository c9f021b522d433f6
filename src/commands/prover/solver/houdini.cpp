// SPDX-License-Identifier: Apache-2.0
#include "houdini.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <unordered_map>
#include <unordered_set>
#include <utility>

#include <fmt/format.h>
#include <z3++.h>

#include <heapsum/solver/z3_context.hpp>
#include <heapsum/solver/z3_solvers.hpp>
#include <heapsum/solver/z3_steps.hpp>

namespace heapsum::prover {

class Houdini::Queries {
 public:
  Queries(const Terms& terms, Meter& meter) : t_(terms), meter_(meter) {}

  /// A condition that is found possible switches off the guess of the same index, if there are guesses.
  /// The result is empty if `on_drop` stops the search.
  std::vector<bool> possible(const std::vector<Term>& conditions, const std::vector<Term>& guesses,
                             const OnDrop& on_drop, const Refine& refine = {}) {
    // Many methods need no solver, whose context takes longer to make than they take to evaluate.
    if (guesses.empty() && !refine && t_.facts_of(kTrue).empty() &&
        std::ranges::all_of(conditions, [](Term c) { return c == kTrue || c == kFalse; })) {
      std::vector<bool> found(conditions.size());
      for (std::size_t i = 0; i < conditions.size(); ++i) found[i] = conditions[i] == kTrue;
      return found;
    }
    try {
      return search(conditions, guesses, on_drop, refine);
    } catch (const z3::exception& e) {
      throw GiveUp{fmt::format("the solver failed: {}", e.msg())};
    }
  }

  void settle(Term guess, bool holds) { settled_.emplace(guess, holds); }
  [[nodiscard]] bool holds(Term guess) const {
    return settled_.contains(guess) && settled_.at(guess);
  }

 private:
  static constexpr unsigned kSimplex = 2, kTrueFirst = 1;
  // The clock is looked at between such portions of work.
  static constexpr std::uint64_t kPortion = 250'000;
  // Z3 does not count the work of loading a term, or of evaluating a condition in a model.
  static constexpr std::uint64_t kWorkOfTerm = 10, kWorkOfCondition = 50;

  std::vector<bool> search(const std::vector<Term>& conditions, const std::vector<Term>& guesses,
                           const OnDrop& on_drop, const Refine& refine) {
    z3::solver solver = heapsum::solver::Z3Solvers::incremental(context());
    solver.set("smt.arith.solver", kSimplex);
    // By default Z3 stays near its last model, and each new one would satisfy only one or two more conditions.
    solver.set("smt.phase_selection", kTrueFirst);
    loaded_ = {kNoTerm};
    add_facts(conditions, solver);
    z3::expr_vector names(context());
    for (const Term condition : conditions) {
      names.push_back(fresh_literal());
      solver.add(names.back() == translated(condition));
    }
    std::vector<bool> found(conditions.size());
    while (true) {
      z3::expr_vector left(context()), assumed = unbroken(guesses, found);
      for (std::size_t i = 0; i < conditions.size(); ++i) {
        if (!found[i] && conditions[i] != kFalse) left.push_back(names[static_cast<int>(i)]);
      }
      if (left.empty()) return found;
      assumed.push_back(fresh_literal());
      solver.add(z3::implies(assumed.back(), z3::mk_or(left)));
      if (!has_model(solver, assumed)) return found;
      meter_.spend_in_solver(kWorkOfCondition * left.size());
      const z3::model model = solver.get_model();
      if (is_refined(model, refine, solver)) continue;
      for (std::size_t i = 0; i < conditions.size(); ++i) {
        if (found[i] || !model.eval(names[static_cast<int>(i)], true).is_true()) continue;
        found[i] = true;
        if (guesses.empty()) continue;
        if (!on_drop(guesses[i])) return {};
        solver.add(!translated(guesses[i]));
      }
    }
  }

  bool is_refined(const z3::model& model, const Refine& refine, z3::solver& solver) {
    if (!refine) return false;
    const std::vector<Term> facts = refine([&](Term formula) {
      meter_.spend_in_solver(kWorkOfTerm);
      return model.eval(translated(formula), true).is_true();
    });
    add_facts(facts, solver);
    for (const Term fact : facts) solver.add(translated(fact));
    return !facts.empty();
  }

  z3::expr_vector unbroken(const std::vector<Term>& guesses, const std::vector<bool>& is_broken) {
    z3::expr_vector all(context());
    for (std::size_t i = 0; i < guesses.size(); ++i)
      if (!is_broken[i]) all.push_back(translated(guesses[i]));
    return all;
  }

  bool has_model(z3::solver& solver, const z3::expr_vector& assumed) {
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

  /// Adds what is known of the terms in the formulas, and of the terms in those facts.
  void add_facts(std::vector<Term> waiting, z3::solver& solver) {
    while (!waiting.empty()) {
      const Term term = waiting.back();
      waiting.pop_back();
      if (!loaded_.insert(term).second) continue;
      meter_.spend_in_solver(kWorkOfTerm);
      const Node node = t_[term];
      waiting.insert(waiting.end(), node.operands.begin(), node.operands.end());
      if (node.op == Op::apply && !node.sort.is_bool)
        add_range(translated(term), node.sort, solver);
      for (const Fact& fact : t_.facts_of(term)) {
        const auto known = settled_.find(fact.guess);
        if (known != settled_.end() && !known->second) continue;
        waiting.push_back(fact.formula);
        const z3::expr formula = translated(fact.formula);
        solver.add(known != settled_.end() ? formula
                                           : z3::implies(translated(fact.guess), formula));
      }
    }
  }

  void add_range(const z3::expr& e, Sort sort, z3::solver& solver) {
    solver.add(numeral(sort.range.low) <= e);
    solver.add(e <= numeral(sort.range.high));
    if (sort.is_nonzero && sort.range.low <= 0) solver.add(e != 0);
  }

  z3::context& context() { return context_ ? **context_ : *context_.emplace(); }
  z3::expr fresh_literal() { return context().bool_const(fmt::format("c{}", ++literals_).c_str()); }
  z3::expr numeral(Wide n) { return context().int_val(fmt::format("{}", n).c_str()); }

  z3::expr translated(Term root) {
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

  z3::expr built(const Node& node, const z3::expr_vector& of) {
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

  const Terms& t_;
  Meter& meter_;
  std::optional<solver::Context> context_;
  std::unordered_map<Term, z3::expr> translations_;
  std::unordered_map<Term, bool> settled_{{kTrue, true}};
  std::unordered_set<Term> loaded_;  // the current solver has their facts
  std::uint64_t spent_ = 0, literals_ = 0;
};

Houdini::Houdini(const Terms& terms, Meter& meter)
    : queries_(std::make_unique<Queries>(terms, meter)) {}

Houdini::~Houdini() = default;

/// The loops of one nest assume each other's invariants. A later nest only builds on the earlier ones.
bool Houdini::find_invariants(const std::vector<Candidate>& candidates, const OnDrop& on_drop) {
  std::map<Time, std::vector<Candidate>> nests;
  for (const Candidate& c : candidates) nests[c.nest].push_back(c);
  for (const auto& [time, nest] : nests) {
    std::vector<Term> broken, broken_measures, guesses;
    for (const Candidate& c : nest) {
      broken.push_back(c.broken);
      broken_measures.push_back(c.is_measure ? c.broken : kFalse);
      guesses.push_back(c.active);
    }
    // The measures of most unbounded recursions break even under all other guesses, which is a much smaller query.
    if (std::ranges::any_of(nest, &Candidate::is_measure) &&
        queries_->possible(broken_measures, guesses, on_drop).empty())
      return false;
    const std::vector<bool> is_dropped = queries_->possible(broken, guesses, on_drop);
    if (is_dropped.empty()) return false;
    for (std::size_t i = 0; i < nest.size(); ++i) queries_->settle(guesses[i], !is_dropped[i]);
  }
  return true;
}

std::vector<bool> Houdini::possible(const std::vector<Term>& conditions, const Refine& refine) {
  return queries_->possible(conditions, {}, {}, refine);
}

void Houdini::drop(Term guess) { queries_->settle(guess, false); }

bool Houdini::holds(Term guess) const { return queries_->holds(guess); }

}  // namespace heapsum::prover
