// SPDX-License-Identifier: Apache-2.0
// Initialization with deferred sets: a new term stands for null, every alias and a new object, and the bounds constrain it.
#include <heapsum/semantics/numbers.hpp>

#include "policies/deferred/accesses.hpp"
#include "policies/deferred/store.hpp"

namespace heapsum::semantics::deferred {

// RULE   deferred/initialise                                 ours
//   from   (T φ t)                        t the newest term: a parameter, or a read that may yield what the input holds
//   when   φ′ = φ ∧ (t is fresh ⇒ depth(t) ≤ k, and the class of t has room in its scope)   may hold
//   to     (T φ′ t)                       heaps are left out if φ ∧ ¬φ′ may hold
//   also   cut, if φ′ cannot hold
void Store::initialise() {
  using guard::Answer;
  const TermId t = view_.term_count() - 1;
  const guard::Access::Targets& targets = view_.terms[t].place.access->all;
  guard::KindTable& table = view_.signature.kinds;
  if (c_.heaps_left_out.is_false() && oracle_.exceeds_bounds(c_.trace) != Answer::unsat)
    c_.heaps_left_out = guard::yes();
  const auto is_array = [&](const guard::Kind& kind) {
    return syntax::is_array(s_.program, ClassId(kind.of));
  };
  if (c_.arrays_left_out.is_false() && std::ranges::any_of(table[targets.fresh], is_array)) {
    const std::array new_array{Fact{Fact::Form::is, t, t},
                               Fact{Fact::Form::among, t, table.where(targets.fresh, is_array)}};
    if (oracle_.admits(c_.trace, new_array) != Answer::unsat) c_.arrays_left_out = guard::yes();
  }
  const Answer has_target = s_.bounds.symbolic_null ? Answer::sat : oracle_.admits(c_.trace, {});
  if (has_target == Answer::unsat) {
    c_.trace = {c_.trace.newest->before};
    return c_.ends({.kind = OutcomeKind::cut, .bound = Bound::inputs});
  }
  if (has_target == Answer::unknown) c_.unsure = guard::yes();
  s_.fired(RuleId::deferred_initialise, c_);
}

void parameter(const Step& s, Config& c, const Discovery& d) {
  Store store(s, c);
  const guard::Access& access =
      parameter_access({s.program, s.bounds, s.traces->view().signature}, d.unknown.parameter);
  const TermId t = store.add({guard::Term::Form::parameter, access.all.admitted, {&access}});
  store.initialise();
  if (!c.ended()) c.env.put(d.unknown.parameter, Reference(Location::symbolic(t)));
}

void begin(const Step& s, Config& c) {
  guard::TraceView& view = s.traces->view();
  view.signature.k = s.bounds.k;
  view.signature.scopes.clear();
  for (std::uint32_t of = 0; of < std::min(s.bounds.scope.size(), s.program.classes.size()); ++of)
    if (s.bounds.scope[of] != kUnbounded && !s.program.classes[of].is_stream)
      view.signature.scopes.push_back({of, s.bounds.scope[of]});
  Store store(s, c);
  store.term(Location::null());
  for (std::size_t i = 0; i < c.heap.input_count(); ++i) store.term(Location::input(i));
  for (const syntax::Parameter& p : s.program[s.program.entry].parameters) {
    const syntax::Type type = p.type.resolved;
    if (type.is_reference()) continue;
    store.append(guard::Symbol{.value = store.next_symbol(type)});
  }
}

guard::Content Store::next_symbol(syntax::Type type) {
  if (!type.is_number()) return next_bool();
  return s_.terms.symbol(guard::NumberSymbol(view_.numbers.size()), number_type(type.kind));
}

}  // namespace heapsum::semantics::deferred
