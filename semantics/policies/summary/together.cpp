// SPDX-License-Identifier: Apache-2.0
// Initialisation of one field in many objects at once. A read means exactly one of its places in each input, so the places can
// share one choice and one new object. A new object for each place would multiply the objects at every read.
#include <algorithm>

#include "policies/summary/initialise.hpp"

namespace heapsum::semantics::summary {

namespace {

const Reference& content(const Config& c, const Place& place) {
  return std::get<Reference>(c.heap[place.location].fields[place.field.index()]);
}

/// 𝕌ℕ(L, R, r, f): the guard of each place is its φx. Empty if the places are too few, or may differ in their targets.
Places shareable(const Step& s, const Config& c, const Places& places) {
  Places open;
  std::vector<Formula> guards;
  for (const Place& place : places) {
    const Formula when =
        s.terms.both(place.guard, content(c, place).guard_of(Location::uninitialised()));
    if (when.is_false()) continue;
    if (place.field != places[0].field || c.heap.input(place.location).call != 0 ||
        syntax::is_array(s.program, c.heap[place.location].of))
      return {};
    open.push_back({when, place.location, place.field});
    guards.push_back(when);
  }
  if (open.size() < s.bounds.shares_from) return {};
  const std::vector<bool> dead = s.oracle.refutes(c.path, guards);
  Places alive;
  for (std::size_t i = 0; i < open.size(); ++i)
    if (!dead[i]) alive.push_back(open[i]);
  return alive.size() < s.bounds.shares_from ? Places{} : alive;
}

/// The new object is named by the access path of the read, and its chain continues that of the place which is meant.
Discovery discovery_at_all(const Step& s, const Config& c, const AccessPathPtr& origin,
                           const Places& open) {
  Discovery all = discovery(s, c, open[0].location, open[0].field);
  AccessPath name = *all.unknown.name;
  // The copy is no object's name, so the new object is not taken for that of a single place (S13).
  name.base = std::make_shared<const AccessPath>(origin ? *origin : *name.base);
  if (!origin) name.number = static_cast<std::uint32_t>(c.heap.input_count() + 1);
  all.unknown.name = std::make_shared<const AccessPath>(name);
  all.chains = {};
  for (const auto& [when, l, f] : open) {
    const Discovery one = discovery(s, c, l, f);
    for (const auto& [guard, chain] : one.chains.empty() ? Chains(one.chain) : one.chains)
      all.chains.add(s.terms, s.terms.both(when, guard), chain);
  }
  if (!all.chains.empty()) all.chain = all.chains[0].value;
  return all;
}

/// Gives each place a copy of the newest symbolic reference.
void register_places(Config& c, const Places& open) {
  InputReference& first = c.inputs.references.update(c.inputs.references.size() - 1);
  first.when = open[0].guard;
  InputReference next = first;
  for (std::size_t i = 1; i < open.size(); ++i) {
    next.holder = open[i].location;
    next.when = open[i].guard;
    c.inputs.references.push_back(next);
  }
}

}  // namespace

bool initialise_together(const Step& s, Config& c, const Reference& r, const Places& places) {
  if (places.size() < s.bounds.shares_from || !s.program.regions.empty()) return false;
  const Places open = shareable(s, c, places);
  // After a write through an alias the new object has no access path, which makes reports harder to read.
  if (open.empty() || (!r.origin() && open.size() / 2 < s.bounds.shares_from)) return false;
  Formula any = guard::no();
  for (const Place& place : open) any = s.terms.either(any, place.guard);
  if (!adopt_model(s, c, any)) return true;
  const std::size_t references = c.inputs.references.size();
  const auto targets = summarise(s, c, discovery_at_all(s, c, r.origin(), open), any, guard::yes());
  if (!targets) return c.ends({.kind = OutcomeKind::cut, .bound = Bound::inputs}), true;
  if (c.inputs.references.size() > references) register_places(c, open);
  for (const Place& place : open) {
    const Reference old = content(c, place);
    LocationSet theta;
    for (const auto& [picks, l] : *targets) theta.add(s.terms, s.terms.both(place.guard, picks), l);
    for (const auto& [was, l] : old.set()) theta.add(s.terms, s.terms.both(!place.guard, was), l);
    c.heap.put(place.location, place.field,
               Reference(std::move(theta), field_of(c, place.location, place.field).name,
                         old.is_certain() || old.of_input()));
  }
  s.fired(RuleId::summary_initialise, c);
  return true;
}

}  // namespace heapsum::semantics::summary
