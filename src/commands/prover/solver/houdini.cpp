// SPDX-License-Identifier: Apache-2.0
#include "houdini.hpp"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "translation.hpp"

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

  void settle(Term guess, bool holds) { z3_.settled.emplace(guess, holds); }
  [[nodiscard]] bool holds(Term guess) const {
    return z3_.settled.contains(guess) && z3_.settled.at(guess);
  }

 private:
  static constexpr unsigned kTrueFirst = 1;
  // Z3 does not count the work of evaluating a condition in a model.
  static constexpr std::uint64_t kWorkOfCondition = 50;

  std::vector<bool> search(const std::vector<Term>& conditions, const std::vector<Term>& guesses,
                           const OnDrop& on_drop, const Refine& refine) {
    z3::solver solver = z3_.new_solver();
    // By default Z3 stays near its last model, and each new one would satisfy only one or two more conditions.
    solver.set("smt.phase_selection", kTrueFirst);
    z3_.add_facts(conditions, solver);
    z3::expr_vector names(z3_.context());
    for (const Term condition : conditions) {
      names.push_back(z3_.fresh_literal());
      solver.add(names.back() == z3_.translated(condition));
    }
    std::vector<bool> found(conditions.size());
    while (true) {
      z3::expr_vector left(z3_.context()), assumed = unbroken(guesses, found);
      for (std::size_t i = 0; i < conditions.size(); ++i) {
        if (!found[i] && conditions[i] != kFalse) left.push_back(names[static_cast<int>(i)]);
      }
      if (left.empty()) return found;
      assumed.push_back(z3_.fresh_literal());
      solver.add(z3::implies(assumed.back(), z3::mk_or(left)));
      if (!z3_.has_model(solver, assumed)) return found;
      meter_.spend_in_solver(kWorkOfCondition * left.size());
      const z3::model model = solver.get_model();
      if (is_refined(model, refine, solver)) continue;
      for (std::size_t i = 0; i < conditions.size(); ++i) {
        if (found[i] || !model.eval(names[static_cast<int>(i)], true).is_true()) continue;
        found[i] = true;
        if (guesses.empty()) continue;
        if (!on_drop(guesses[i])) return {};
        solver.add(!z3_.translated(guesses[i]));
      }
    }
  }

  bool is_refined(const z3::model& model, const Refine& refine, z3::solver& solver) {
    if (!refine) return false;
    const std::vector<Term> facts = refine([&](Term formula) {
      meter_.spend_in_solver(Translation::kWorkOfTerm);
      return model.eval(z3_.translated(formula), true).is_true();
    });
    z3_.add_facts(facts, solver);
    for (const Term fact : facts) solver.add(z3_.translated(fact));
    return !facts.empty();
  }

  z3::expr_vector unbroken(const std::vector<Term>& guesses, const std::vector<bool>& is_broken) {
    z3::expr_vector all(z3_.context());
    for (std::size_t i = 0; i < guesses.size(); ++i)
      if (!is_broken[i]) all.push_back(z3_.translated(guesses[i]));
    return all;
  }

  const Terms& t_;
  Meter& meter_;
  Translation z3_{t_, meter_};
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
