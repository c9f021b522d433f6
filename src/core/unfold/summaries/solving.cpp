// SPDX-License-Identifier: Apache-2.0
#include "summaries/solving.hpp"

#include <algorithm>
#include <ranges>

#include "summaries/prefix.hpp"

namespace heapsum::unfold::trees {
void narrow_keys(Subject& subject, const Dimensions& dimensions) {
  Plan& plan = subject.task.plan;
  if (!plan.keys) return;
  const auto narrow = [&](syntax::Type& type, const Slot& slot) {
    for (const syntax::FieldOf& key : plan.keys->fields)
      if (type.kind == syntax::Type::Kind::object &&
          syntax::is_subclass(subject.program, plan.keys->of, type.of) &&
          dimensions.of(slot) == dimensions.of(slot_of_field(id_of(subject.logic.field(key)))))
        type.of = plan.keys->of;
  };
  for (Recursion& r : plan.recursions | std::views::drop(subject.passes)) {
    for (Variable& v : r.parameters) narrow(v.type, slot_of(r.method, v.slot));
    if (!r.loop) narrow(r.results[0], slot_of_result(r.method));
  }
}

Solved solved(const Measures& bounded, const Dimensions& dimensions, const Claims* claims) {
  const auto by = [&](const std::shared_ptr<const Attempt>& attempt,
                      Language language) -> Result<Solved, Clause::Obligation> {
    const Predicates& predicates = attempt->outline.predicates;
    const AtomFinder finder(bounded, dimensions, attempt->system.holes);
    std::vector<Atoms> atoms;
    for (const Predicate& predicate : predicates) atoms.push_back(finder.of(predicate, language));
    auto solution = learned(bounded.subject, attempt->system.clauses, predicates, atoms,
                            language.width, claims == nullptr ? Lemmas::needed : Lemmas::all);
    if (!solution) return Failure{solution.error()};
    return Solved{attempt, std::move(atoms), std::move(solution).value()};
  };
  std::vector<Language> stages{{2, false}, {2, true}, {3, true}};
  // A test that spares some nodes, such as the root, costs each lemma about it one more atom.
  if (!bounded.other_tests.empty()) stages.insert(stages.begin() + 1, {3, false});
  const auto exact =
      std::make_shared<const Attempt>(bounded, Outline{}, Overflow::excluded, claims);

  std::shared_ptr<const Attempt> wrapping;
  Unproved last{Unproved::Kind::open};
  for (const Language& language : stages) {
    auto found = by(exact, language);
    if (!found && found.error().what == kOverflow) {
      if (!wrapping)
        wrapping =
            std::make_shared<const Attempt>(bounded, exact->outline, Overflow::wraps, claims);
      found = by(wrapping, language);
    }
    if (found) return std::move(found).value();
    last = {Unproved::Kind::open, found.error().what, found.error().where};
  }
  throw last;
}

Exprs premises_of(const Logic& logic, const Clause& clause, const Predicates& predicates,
                  const Solution& solution) {
  Exprs given;
  for (const Use& use : clause.uses)
    if (use.predicate < solution.size())
      given.push_back(
          logic.all(instances(solution[use.predicate], predicates[use.predicate], use)));
  given.append_range(clause.facts);
  return given;
}

bool is_solved(Subject& subject, const Attempt& attempt, const Solution& solution) {
  const Logic& logic = subject.logic;
  const Predicates& predicates = attempt.outline.predicates;
  Prefix told(subject.facts);
  return std::ranges::all_of(attempt.system.clauses, [&](const Clause& clause) {
    told.become(premises_of(logic, clause, predicates, solution));
    Exprs goals;
    if (const auto& head = clause.head; head && head->predicate < solution.size())
      goals.push_back(logic.implies(
          clause.assumed,
          logic.all(instances(solution[head->predicate], predicates[head->predicate], *head))));
    for (const Clause::Obligation& obligation : clause.obligations)
      goals.push_back(logic.negated(obligation.fails));
    return subject.proves(logic.all(goals));
  });
}

void require_solved(Subject& subject, const Attempt& attempt, const Solution& solution) {
  if (!is_solved(subject, attempt, solution))
    throw Unproved{Unproved::Kind::limit, "the solver did not confirm the summaries"};
}

}  // namespace heapsum::unfold::trees
