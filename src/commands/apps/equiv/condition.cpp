// SPDX-License-Identifier: Apache-2.0
// The condition of a difference, in the source's names.
#include <heapsum/guard/rewriting.hpp>

#include "difference.hpp"

namespace heapsum::equiv {

std::vector<std::string> condition_of(const Workplace& at, semantics::Config ended, Formula when,
                                      const guard::ModelPtr& model) {
  using semantics::Event;
  guard::Terms& terms = at.desk.terms();
  const auto is_possible = [&](Formula f) {
    return at.desk.solver().ask(ended.path, f).may_hold();
  };
  const auto add = [&](Event event) {
    event.forced = false;
    event.where = at.schema.program()[at.schema.program().entry].body;
    ended.path = ended.path.with(event.added, model);
    ended.history.add(std::move(event));
  };
  guard::Evaluator evaluator(terms);
  guard::Rewriting simplified(terms, terms);
  for (std::uint32_t i = 0; i < ended.inputs.references.size() && !when.is_true(); ++i) {
    const semantics::InputReference r = ended.inputs.references[i];
    const std::uint32_t target = model->pick(r.choice);
    const Formula picks = terms.picks(r.choice, target);
    if (!evaluator.holds(r.when, model) || is_possible(terms.both(when, !picks))) continue;
    simplified.pick(r.choice, target);
    if (is_possible(!picks))
      add({.kind = Event::Kind::choice, .added = picks, .reference = i, .target = target});
  }
  if (is_possible(!when))
    add({.kind = Event::Kind::branch, .result = true, .added = simplified(when)});
  return at.desk.describe(ended).condition;
}

}  // namespace heapsum::equiv
