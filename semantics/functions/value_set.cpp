// SPDX-License-Identifier: Apache-2.0
// Live objects and value sets: what a reference, and a field behind it, may be on this path.
#include "functions/functions.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

namespace heapsum::semantics {

namespace {

constexpr std::size_t kSmallSet = 4;  // cells

/// A set of which one cell is left is certain: the path implies the guard.
LocationSet settled(LocationSet set) { return set.size() == 1 ? LocationSet(set[0].value) : set; }

/// The cells of which the path of c does not refute `condition_of(cell)` at sight. The path and the cell's guard imply that.
LocationSet live(const Step& s, const Config& c, LocationSet set, const auto& condition_of) {
  if (set.size() == 1) return LocationSet(set[0].value);
  std::vector<Formula> conditions;
  conditions.reserve(set.size());
  for (const auto& cell : set) conditions.push_back(condition_of(cell));
  const std::vector<bool> refuted = s.oracle.refutes(c.path, conditions);
  if (std::ranges::find(refuted, true) == refuted.end()) return set;
  LocationSet kept;
  for (std::size_t i = 0; i < set.size(); ++i)
    if (!refuted[i]) kept.add(s.terms, set[i].guard, set[i].value);
  return settled(std::move(kept));
}

LocationSet live(const Step& s, const Config& c, LocationSet set) {
  return live(s, c, std::move(set), [](const auto& cell) { return cell.guard; });
}

/// Marks the cells whose guards cannot hold together with `given`, as far as the oracle sees that. Most cells of a large set
/// cannot, and their conjunctions would be most of a run's formulas.
std::vector<bool> excluded_by(const Step& s, const Config& c, Formula given,
                              const LocationSet& set) {
  // Small sets stay whole, so that a second walk gets the formulas of the first, which the path refutes at sight.
  constexpr std::size_t kLargeSet = 12;
  std::vector<bool> excluded;
  if (!given.is_true() && set.size() > kLargeSet) {
    std::vector<Formula> guards;
    guards.reserve(set.size());
    for (const auto& cell : set) guards.push_back(cell.guard);
    excluded = s.oracle.refutes_under(c.path, given, guards);
  }
  excluded.resize(set.size());
  return excluded;
}

/// Adds the cells of `from` under one more guard, without l_un.
void add_under(const Step& s, const Config& c, Formula given, const LocationSet& from,
               LocationSet& to) {
  const std::vector<bool> excluded = excluded_by(s, c, given, from);
  for (std::size_t i = 0; i < from.size(); ++i)
    if (!excluded[i] && !from[i].value.is_uninitialised())
      to.add(s.terms, s.terms.both(given, from[i].guard), from[i].value);
}

/// The cell whose guard the model satisfies. It is most often that of the newest object, which is the last.
std::optional<Location> meant(guard::Evaluator& evaluator, const LocationSet& set,
                              const guard::ModelPtr& model) {
  for (std::size_t i = set.size(); i-- > 0;)
    if (evaluator.holds(set[i].guard, model)) return set[i].value;
  return std::nullopt;
}

/// Those of the objects that the path admits, if they are one or two and not all: models show them, and a question says
/// that the rest is dead.
std::optional<LocationSet> one_or_two(const Step& s, Config& c, const LocationSet& objects) {
  constexpr std::size_t kMostAlive = 2;
  guard::Evaluator evaluator(s.terms);
  LocationSet alive;
  for (guard::ModelPtr model = c.path.model(); model && alive.size() < kMostAlive;) {
    const std::optional<Location> shown = meant(evaluator, objects, model);
    Formula another = guard::no();
    for (const auto& [guard, l] : objects) {
      if (!alive.guard_of(l).is_false()) continue;
      if (l == shown) {
        alive.add(s.terms, guard, l);
      } else {
        another = s.terms.either(another, guard);
      }
    }
    if (another.is_false()) return {};
    const guard::Verdict v = s.ask(c, another);
    if (v.answer == guard::Answer::unsat) return alive;
    model = v.model;
  }
  return {};
}

/// The path implies that the objects which are not kept are dead. As a conjunct of it, that is propagated once for all paths that
/// go on from here, and shows which cells of their fields are dead too.
void note_dead(const Step& s, Config& c, const LocationSet& objects, const LocationSet& kept) {
  if (kept.empty() || kept.size() == objects.size()) return;
  Formula dead = guard::yes();
  for (const auto& [guard, l] : objects)
    if (kept.guard_of(l).is_false()) dead = s.terms.both(dead, !guard);
  if (!dead.is_constant()) c.path = c.path.with_fact(dead, c.path.model());
}

}  // namespace

LocationSet objects_of(const Step& s, const Reference& r) {
  if (r.is_certain()) return LocationSet(r.location());
  LocationSet objects;
  for (const auto& [guard, l] : r.stored_set())
    if (!l.is_null()) objects.add(s.terms, guard, l);
  return settled(std::move(objects));
}

LocationSet live_objects(const Step& s, Config& c, const Reference& r) {
  LocationSet objects = objects_of(s, r);
  if (objects.size() < 2) return objects;
  LocationSet kept = live(s, c, objects);
  note_dead(s, c, objects, kept);
  return kept;
}

LocationSet alive_objects(const Step& s, Config& c, const Reference& r) {
  LocationSet objects = live_objects(s, c, r);
  if (objects.size() < 2 || !c.for_dead_aliases.are_left()) return objects;
  std::optional<LocationSet> alive = one_or_two(s, c, objects);
  if (!alive) return c.for_dead_aliases.in_vain(), objects;
  c.for_dead_aliases.rewarded();
  note_dead(s, c, objects, *alive);
  return settled(std::move(*alive));
}

Places places_of(const LocationSet& objects, FieldSlot f) {
  Places places;
  for (const auto& [guard, l] : objects) places.push_back({guard, l, f});
  return places;
}

LocationSet value_set(const Step& s, Config& c, const Places& places) {
  LocationSet values;
  for (const auto& [guard, l, f] : places)
    add_under(s, c, guard, std::get<Reference>(c.heap[l].fields[f.index()]).set(), values);
  const bool had_aliases = values.size() > 2;
  values = live(s, c, std::move(values));
  // What a case table has found here takes a query once the table has overflowed.
  const std::array anything{guard::yes()};
  if (had_aliases && values.size() == 1 &&
      !s.oracle.refutes_under(c.path, guard::yes(), anything).empty())
    c.for_dead_aliases.renewed();
  return values;
}

LocationSet first_value_set(const Step& s, const Config& c, const Place& place) {
  const auto& field = std::get<Reference>(c.heap[place.location].fields[place.field.index()]);
  return live(s, c, field.set(), [&](const auto& cell) {
    return cell.value.is_input() ? c.heap.input(cell.value).exists : guard::yes();
  });
}

LocationSet strengthen(const Step& s, Config& c, const Reference& r, const Reference& old,
                       Formula when) {
  LocationSet both;
  add_under(s, c, when, r.set(), both);
  const LocationSet before = old.set();
  const std::vector<bool> untouched = excluded_by(s, c, when, before);
  for (std::size_t i = 0; i < before.size(); ++i)
    both.add(s.terms, untouched[i] ? before[i].guard : s.terms.both(!when, before[i].guard),
             before[i].value);
  if (both.size() <= kSmallSet) return live(s, c, std::move(both));
  // Most of a large set is never read, and a read drops dead cells anyway. Only a dead l_un would cost it a query.
  const std::array unread{both.guard_of(Location::uninitialised())};
  if (unread[0].is_false() || !s.oracle.refutes(c.path, unread)[0]) return both;
  LocationSet initialised;
  for (const auto& [guard, l] : both)
    if (!l.is_uninitialised()) initialised.add(s.terms, guard, l);
  return initialised;
}

void contradicts(Config& c, syntax::ExprId at) {
  HS_CHECK(c.is_unsure());
  c.ends({.kind = OutcomeKind::infeasible, .where = at});
}

Formula same_reference(const Step& s, const Reference& a, const Reference& b) {
  if (a.is_certain()) return b.guard_of(a.location());
  if (b.is_certain()) return a.guard_of(b.location());
  Formula same = guard::no();
  for (const auto& [guard, l] : a.stored_set())
    same = s.terms.either(same, s.terms.both(guard, b.guard_of(l)));
  return same;
}

}  // namespace heapsum::semantics
