// SPDX-License-Identifier: Apache-2.0
// Decisions with deferred sets: each side gets one literal.
#include "policies/deferred/store.hpp"

namespace heapsum::semantics {
namespace {

/// After `"a".equals(s)`, the select `if s is a String then s else "a"` is s. Stating that lets later reads of s use the symbols
/// that the test has fixed. The fact is implied, so only the outer conjuncts are worth a look.
void resolve_selects(const Step& s, Config& c, Formula test) {
  constexpr std::size_t kMostConjuncts = 15;
  const auto is_conjunction = [&](Formula f) {
    return !f.negated() && s.terms.node(f).kind == guard::FormulaKind::conjunction;
  };
  guard::TraceView& view = s.traces->view();
  if (view.selects.empty() || !is_conjunction(test)) return;
  view.follow(c.trace);
  std::vector conjuncts{test};
  for (std::size_t i = 0; i < std::min(conjuncts.size(), kMostConjuncts); ++i) {
    const Formula f = conjuncts[i];
    if (is_conjunction(f))
      conjuncts.insert(conjuncts.end(),
                       {s.terms.node(f).left_child(), s.terms.node(f).right_child()});
    if (!view.fact_of(f)) continue;
    for (const guard::TermId select : view.selects)
      for (const auto& [when, t] : *view.terms[select].cases)
        if (when == f) view.append(c.trace, guard::Fact{guard::Fact::Form::same, select, t});
  }
}

void go_on_as(const Step& s, Config& c, guard::TraceOracle::Branch side, Event event) {
  c.trace = std::move(side.trace);
  c.path = std::move(side.path);
  if (side.answer == guard::Answer::unknown) c.unsure = guard::yes();
  if (!event.forced) resolve_selects(s, c, event.added);
  event.forced ? s.remember_forced(c, std::move(event)) : c.history.add(std::move(event));
}

}  // namespace

Step::Decided Step::decide_on_trace(Config& c, Formula f, Event event) const {
  const guard::Trace before{c.trace.newest};
  auto [holds, fails] = traces->decide(std::move(c.trace), c.path, f);
  event.result = holds.answer != guard::Answer::unsat;
  event.forced = !event.result || fails.answer == guard::Answer::unsat;
  if (!event.result && fails.answer == guard::Answer::unsat) {
    c.trace = before;
    if (traces->may_refute_late()) c.unsure = guard::yes();
    contradicts(c, event.where);
    return {};
  }
  guard::TraceOracle::Branch& side = event.result ? holds : fails;
  Decided decided{event.result};
  if (event.forced) event.implied = event.result ? f : !f;
  if (!event.forced) {
    Event other = event;
    other.result = false;
    other.added = !f;
    go_on_as(*this, decided.other.emplace(c), std::move(fails), std::move(other));
  }
  // A test that perhaps only the bounds force is shown, so that the printed path holds of larger inputs too.
  // The newest literal is that test, or a forced alias that implies it.
  if (!event.forced || side.is_shown ||
      (side.trace.newest != before.newest && !c.heaps_left_out.is_false()))
    event.added = std::get<guard::Literal>(side.trace.newest->entry).formula;
  go_on_as(*this, c, std::move(side), std::move(event));
  return decided;
}

}  // namespace heapsum::semantics
