// SPDX-License-Identifier: Apache-2.0
#include <heapsum/unfold/any_size.hpp>

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "summaries/invariant/induction.hpp"
#include "summaries/learn/learner.hpp"

namespace heapsum::unfold {
namespace trees {
namespace {

/// Rule trees/confirm: each clause holds under the lemmas. The verdict rests on this, and not on the learner.
bool is_solved(Subject& subject, const std::vector<Clause>& clauses, const Predicates& predicates,
               const Solution& solution) {
  const Logic& logic = subject.logic;
  const auto meaning = [&](const Use& use) {
    return use.predicate < solution.size()
               ? logic.all(instances(solution[use.predicate], predicates[use.predicate], use))
               : logic.yes;
  };
  return std::ranges::all_of(clauses, [&](const Clause& clause) {
    const Scope scope(subject.facts);
    subject.facts.add(logic.all(clause.facts));
    for (const Use& use : clause.uses) subject.facts.add(meaning(use));
    Exprs claims{clause.head ? logic.implies(clause.assumed, meaning(*clause.head)) : logic.yes};
    for (const Clause::Obligation& obligation : clause.obligations)
      claims.push_back(logic.negated(obligation.fails));
    return subject.proves(logic.all(claims));
  });
}

/// The same lemmas may do without the bound on nodes.
bool holds_without_bound(const Measures& unbounded, Outline outline, const Solution& solution) {
  const Exprs first =
      outline.predicates.empty() ? Exprs{} : values_of(outline.predicates[0].places);
  try {
    const System system = clauses_of_method(unbounded, outline);
    const bool has_same_formals =
        outline.predicates.empty() ||
        std::ranges::equal(first, values_of(outline.predicates[0].places), is);
    return has_same_formals &&
           is_solved(unbounded.subject, system.clauses, outline.predicates, solution);
  } catch (const Unproved&) {
    return false;
  }
}

std::vector<TreeProof::Summary> summaries_of(Subject& subject, const Predicates& predicates,
                                             const std::vector<Atoms>& atoms,
                                             const Solution& solution) {
  std::map<RecursionId, TreeProof::Summary> by_recursion;
  for (std::size_t p = 0; p < predicates.size(); ++p) {
    const Recursion& r = subject.task.plan.recursions[predicates[p].of];
    TreeProof::Summary& summary = by_recursion[predicates[p].of];
    summary.method = r.method;
    if (r.loop) summary.loop = start_of(subject.program, r);
    for (const Expr& lemma : solution[p])
      (predicates[p].kind == Predicate::Kind::before ? summary.before : summary.after)
          .push_back(text_of(subject, atoms[p], lemma));
  }
  std::vector<TreeProof::Summary> all;
  all.reserve(by_recursion.size());
  for (auto& [id, summary] : by_recursion) all.push_back(std::move(summary));
  return all;
}

TreeProof proved(Subject& subject) {
  constexpr auto kStages = std::to_array<Language>({{2, false}, {2, true}, {3, true}});
  const Dimensions dimensions(subject);
  const Measured invariant = measured(subject, dimensions);
  const Measures bounded = with_bound(invariant.measures);
  Outline outline;
  const System system = clauses_of_method(bounded, outline);
  const AtomFinder finder(bounded, dimensions, system.holes);
  std::optional<Clause::Obligation> open;
  for (const Language language : kStages) {
    std::vector<Atoms> atoms;
    for (const Predicate& predicate : outline.predicates)
      atoms.push_back(finder.of(predicate, language));
    const auto solution =
        learned(subject, system.clauses, outline.predicates, atoms, language.width);
    if (!solution) {
      open = solution.error();
      continue;
    }
    if (!is_solved(subject, system.clauses, outline.predicates, solution.value()))
      throw Unproved{Unproved::Kind::limit, "the solver did not confirm the summaries"};
    return {summaries_of(subject, outline.predicates, atoms, solution.value()),
            !holds_without_bound(invariant.measures, outline, solution.value()),
            std::ranges::any_of(subject.task.plan.recursions,
                                [](const Recursion& r) { return !r.loop; }),
            invariant.errors};
  }
  throw Unproved{Unproved::Kind::open, open->what, open->where};
}

}  // namespace
}  // namespace trees

Result<TreeProof, Unproved> prove_for_any_size(TreeTask task, const Limits& limits, Costs& costs) {
  const Names names = task.names;
  try {
    trees::Subject subject(std::move(task), limits, costs);
    return trees::proved(subject);
  } catch (Unproved& why) {
    return Failure{std::move(why)};
  } catch (const Misfit& misfit) {
    return Failure{
        Unproved{Unproved::Kind::misfit,
                 fmt::format("{} {}", misfit.pass ? names.method(*misfit.pass) : "the method",
                             misfit.reason),
                 misfit.where}};
  } catch (const z3::exception&) {
    return Failure{Unproved{Unproved::Kind::limit, "it reached its limit"}};
  }
}

}  // namespace heapsum::unfold
