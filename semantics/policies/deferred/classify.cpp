// SPDX-License-Identifier: Apache-2.0
// Decisions on the class of a term, with deferred sets. One query finds all possible sides, and only those get a state and a literal.
#include <algorithm>
#include <map>

#include "ceks/rules.hpp"
#include "policies/deferred/store.hpp"

namespace heapsum::semantics::deferred {
namespace {

using Partition = guard::Signature::Partition;

const Partition& by_method(const Step& s, KindSet receivers, MethodId declared) {
  auto& calls = s.traces->view().signature.calls;
  const std::pair key{receivers, declared.value};
  if (const auto known = calls.find(key); known != calls.end()) return known->second;
  return calls[key] = partition(s, receivers,
                                [&](ClassId of) { return ceks::lookup(s, of, declared).value; });
}

Event dispatch_at(syntax::ExprId at) {
  return {.kind = Event::Kind::dispatch, .result = true, .where = at};
}

/// Records a side whose literal is the atom. As of any test, a report shows it if perhaps only the bounds force it.
void record(const Step& s, Config& c, Event event, Formula atom) {
  if (event.forced) event.implied = atom;
  if (!c.heaps_left_out.is_false()) event.added = atom;
  event.forced ? s.remember_forced(c, std::move(event)) : c.history.add(std::move(event));
}

struct Decision {
  Location of;
  const Partition& by;
  Event event;
};

void classify(const Step& s, Config& c, Decision d, const Classified& then) {
  if (d.by.worths.size() == 1) {
    d.event.target = d.by.worths[0];
    s.remember_forced(c, std::move(d.event));
    return then(c, d.by.worths[0]);
  }
  Store store(s, c);
  const guard::TraceOracle::Classification query{store.representative(d.of), d.by.parts,
                                                 store.next_bool()};
  std::vector sides = s.traces->classify({c.trace.newest, std::move(c.trace.memo)}, c.path, query);
  if (sides.empty()) {
    if (s.traces->may_refute_late()) c.unsure = guard::yes();
    return contradicts(c, d.event.where);
  }
  d.event.left = Reference(d.of);
  const auto go_on = [&](Config& one, guard::TraceOracle::Side& side) {
    one.trace = std::move(side.branch.trace);
    if (side.branch.answer == guard::Answer::unknown) one.unsure = guard::yes();
    Event event = d.event;
    event.target = d.by.worths[side.part];
    event.forced = side.is_forced;
    if (!side.is_forced || side.branch.is_shown) event.added = query.atom;
    record(s, one, std::move(event), query.atom);
    then(one, d.by.worths[side.part]);
  };
  if (sides.size() == 1) return go_on(c, sides[0]);
  Config before = c;
  go_on(c, sides[0]);
  const auto fork = [&](Config one, guard::TraceOracle::Side& side) {
    const std::size_t place = s.forks.size();
    go_on(one, side);
    s.fork(std::move(one), place);
  };
  for (std::size_t i = 1; i + 1 < sides.size(); ++i) fork(before, sides[i]);
  fork(std::move(before), sides.back());
}

}  // namespace

Partition partition(const Step& s, KindSet kinds,
                    const std::function<std::uint32_t(ClassId)>& worth) {
  guard::KindTable& table = s.traces->view().signature.kinds;
  std::map<std::uint32_t, std::vector<guard::Kind>> by_worth;
  for (const guard::Kind& kind : table[kinds]) by_worth[worth(ClassId(kind.of))].push_back(kind);
  Partition all;
  for (auto& [one, members] : by_worth) {
    all.worths.push_back(one);
    all.parts.push_back(table.set_of(std::move(members)));
  }
  return all;
}

void dispatch(const Step& s, Config& c, syntax::ExprId at, Location receiver,
              const Classified& then) {
  const Partition& methods =
      by_method(s, Store(s, c).kinds(receiver), s.node<syntax::Invoke>(at).target);
  classify(s, c, {receiver, methods, dispatch_at(at)}, then);
}

void decide_class(const Step& s, Config& c, syntax::ExprId at, Location thrown,
                  const Classified& then) {
  const Partition classes =
      partition(s, Store(s, c).kinds(thrown), [](ClassId of) { return of.value; });
  classify(s, c, {thrown, classes, {.kind = Event::Kind::uncaught, .result = true, .where = at}},
           then);
}

std::optional<MethodId> only_callee(const Step& s, Config& c, Location receiver,
                                    MethodId declared) {
  const KindSet kinds =
      s.traces->kinds_within_bounds(c.trace, static_cast<TermId>(receiver.index()));
  if (s.traces->view().signature.kinds.overlap(kinds, guard::kOnlyNull)) return std::nullopt;
  const std::vector<std::uint32_t>& methods = by_method(s, kinds, declared).worths;
  return methods.size() == 1 ? std::optional(MethodId(methods[0])) : std::nullopt;
}

void take_only_callee(const Step& s, Config& c, syntax::ExprId at, Location receiver, MethodId m) {
  semantics::dereference(s, c, Reference(receiver), at,
                         [](Config&, bool is_null, const Reference&) { HS_CHECK(!is_null); });
  Store store(s, c);
  const Partition& methods = by_method(s, store.kinds(receiver), s.node<syntax::Invoke>(at).target);
  Event event = dispatch_at(at);
  event.target = m.value;
  // Only a path without any input can have lost the method by now.
  const auto own = std::ranges::find(methods.worths, m.value);
  if (methods.worths.size() == 1 || own == methods.worths.end())
    return s.remember_forced(c, std::move(event));
  const Formula atom =
      store.atom({Fact::Form::among, store.representative(receiver),
                  methods.parts[static_cast<std::size_t>(own - methods.worths.begin())]});
  store.append(guard::Literal{atom, guard::Literal::Role::forced});
  event.left = Reference(receiver);
  record(s, c, std::move(event), atom);
}

}  // namespace heapsum::semantics::deferred
