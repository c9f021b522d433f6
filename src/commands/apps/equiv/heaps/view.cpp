// SPDX-License-Identifier: Apache-2.0
#include "view.hpp"

#include <algorithm>
#include <set>

#include <heapsum/semantics/numbers.hpp>

namespace heapsum::equiv {

using semantics::Reference;

Held held_of(const semantics::Value& value) {
  if (const auto* r = std::get_if<Reference>(&value)) return r->set();
  if (const auto* f = std::get_if<Formula>(&value)) return *f;
  return std::get<NumberTerm>(value);
}

Held SharedInput::at(Location l, FieldSlot f) {
  const semantics::Value known = start_.heap[l].fields[f.index()];
  if (const auto* r = std::get_if<Reference>(&known)) {
    const Location token =
        Location::symbolic(tokens_.try_emplace({l, f}, tokens_.size()).first->second);
    LocationSet all;
    for (const auto& [when, target] : r->set())
      all.add(terms_, when, target.is_uninitialised() ? token : target);
    return all;
  }
  if (!std::holds_alternative<semantics::Unread>(known)) return held_of(known);
  const ClassId of = start_.heap[l].of;
  const syntax::Type type = syntax::field(program_, of, f).type.resolved;
  auto name = std::make_shared<semantics::AccessPath>();
  name->base = start_.heap.input(l).name;
  name->owner = of;
  name->field = f;
  semantics::InputSymbol symbol{.name = std::move(name), .holder = l, .field = f};
  semantics::Inputs& inputs = start_.inputs;
  if (type.is_number()) {
    symbol.type = semantics::number_type(type.kind);
    start_.heap.put(l, f, terms_.symbol(guard::NumberSymbol(inputs.ints.size()), symbol.type));
    inputs.ints.push_back(symbol);
  } else {
    start_.heap.put(l, f, terms_.symbol(guard::BoolSymbol(inputs.bools.size())));
    inputs.bools.push_back(symbol);
  }
  return held_of(start_.heap[l].fields[f.index()]);
}

std::size_t HeapView::object_count() const {
  return input_.state().heap.input_count() + heap_.made_count();
}

const semantics::Object& HeapView::object(Location l) const {
  return l.is_input() ? input_.state().heap[l] : heap_[l];
}

std::vector<guard::Cell<ClassId>> HeapView::classes(Location l) const {
  const semantics::Object& o = object(l);
  if (!o.kind) return {{guard::yes(), o.of}};
  std::vector<guard::Cell<ClassId>> all;
  all.reserve(o.kind->classes.size());
  for (std::uint32_t i = 0; i < o.kind->classes.size(); ++i)
    all.push_back({terms().picks(o.kind->choice, i), o.kind->classes[i]});
  return all;
}

Location HeapView::only_one(ClassId of) const {
  std::vector<Location> all;
  all.reserve(heap_.input_count() + heap_.made_count());
  for (std::size_t i = 0; i < heap_.input_count(); ++i) all.push_back(Location::input(i));
  for (std::size_t i = 0; i < heap_.made_count(); ++i) all.push_back(Location::made(i));
  std::erase_if(all, [&](Location l) {
    return std::ranges::none_of(classes(l), [&](const auto& c) { return c.value == of; });
  });
  return all.size() == 1 ? all[0] : Location::null();
}

bool HeapView::is_unwritten(Location l, FieldSlot f) const {
  if (l.index() >= heap_.input_count()) return true;
  const semantics::Value& now = heap_[l].fields[f.index()];
  const auto* r = std::get_if<Reference>(&now);
  if (r == nullptr) return std::holds_alternative<semantics::Unread>(now);
  return r->of_input() || (r->is_certain() && r->location().is_uninitialised());
}

Held HeapView::at(Location l, FieldSlot f) const {
  if (!l.is_input()) return held_of(heap_[l].fields[f.index()]);
  if (is_unwritten(l, f)) return input_.at(l, f);
  const semantics::Value now = heap_[l].fields[f.index()];
  const auto* r = std::get_if<Reference>(&now);
  if (r == nullptr) return held_of(now);
  // The second run may find the object in more heaps than the first did, whose guards say nothing about those.
  const Formula seen = heap_.input(l).exists;
  const Formula said = seen == input_.state().heap.input(l).exists ? guard::yes() : seen;
  const Formula open = terms().either(!said, r->guard_of(Location::uninitialised()));
  LocationSet all;
  for (const auto& [when, target] : r->set())
    if (!target.is_uninitialised()) all.add(terms(), terms().both(said, when), target);
  if (open.is_false()) return all;
  const Held first = input_.at(l, f);
  for (const auto& [when, target] : std::get<LocationSet>(first))
    all.add(terms(), terms().both(open, when), target);
  return all;
}

LocationSet HeapView::reference(Location l, std::optional<FieldSlot> f) const {
  if (f && f->index() < object(l).fields.size()) {
    Held value = at(l, *f);
    if (auto* set = std::get_if<LocationSet>(&value)) return std::move(*set);
  }
  return LocationSet(Location::null());
}

NumberTerm HeapView::number(Location l, std::optional<FieldSlot> f) const {
  return f ? std::get<NumberTerm>(at(l, *f)) : NumberTerm{};
}

LocationSet HeapView::read(const LocationSet& from, std::optional<FieldSlot> f) const {
  LocationSet all;
  for (const auto& [when, l] : from) {
    const LocationSet held = l.is_object() ? reference(l, f) : LocationSet(l);
    for (const auto& [inner, target] : held) all.add(terms(), terms().both(when, inner), target);
  }
  return all;
}

/// A shortest path visits no node twice, so that `nodes` rounds reach the fixed point even if the formulas go on growing.
std::vector<Formula> reachable(guard::Terms& terms, std::size_t nodes,
                               const std::vector<GuardedEdge>& edges) {
  std::vector<std::vector<const GuardedEdge*>> out(nodes);
  for (const GuardedEdge& e : edges) out[e.from].push_back(&e);
  std::vector<Formula> reach(nodes, guard::no());
  reach[0] = guard::yes();
  std::set<std::size_t> changed{0};
  for (std::size_t round = 0; round < nodes && !changed.empty(); ++round)
    for (const std::size_t from : std::exchange(changed, {}))
      for (const GuardedEdge* e : out[from]) {
        const Formula more = terms.either(reach[e->to], terms.both(reach[from], e->guard));
        if (std::exchange(reach[e->to], more) != more) changed.insert(e->to);
      }
  return reach;
}

}  // namespace heapsum::equiv
