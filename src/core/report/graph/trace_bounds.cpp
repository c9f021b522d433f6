// SPDX-License-Identifier: Apache-2.0
// The node `bounds` of a path with deferred sets: the input is one that the bounds, the regions and the attributes admit.
#include "graph/trace_graph.hpp"

#include <algorithm>

namespace heapsum::report {

void TraceGraph::add_bounds() {
  aliases_.resize(terms_.size());
  for (TermId t = 0; t < terms_.size(); ++t)
    if (may_be_first(t) && view_.terms[t].place.access != nullptr) restrict_targets(t);
  if (!program_.regions.empty()) separate_regions();
  // Otherwise the tests imply these.
  if (ended_.heaps_left_out.is_false()) return;
  if (view_.signature.k < terms_.size()) bound_depths();
  bound_scopes();
}

bool TraceGraph::may_be_first(TermId t) const {
  return !view_.terms[t].cases && view_.terms[t].earlier == guard::kNullTerm;
}

/// Only the declared types count here, since the input need not be an admitted one.
bool TraceGraph::may_hold(TermId t, guard::KindSet objects) const {
  const auto kinds = view_.signature.kinds[view_.terms[t].kinds];
  const auto fits = [&](const guard::Kind& other) {
    if (other.is_null()) return false;
    const guard::Access* access = view_.terms[t].place.access;
    if (access == nullptr) return std::ranges::count(kinds, other.of, &guard::Kind::of) > 0;
    if (access->field == guard::kAbsent)
      return is_subclass(program_, syntax::ClassId(other.of),
                         program_[program_.entry].parameters[access->slot - 1].type.resolved.of);
    return std::ranges::any_of(
        view_.signature.kinds[access->all.holders], [&](const guard::Kind& holder) {
          return is_subclass(
              program_, syntax::ClassId(other.of),
              field(program_, syntax::ClassId(holder.of), syntax::FieldSlot(access->slot))
                  .type.resolved.of);
        });
  };
  return std::ranges::any_of(view_.signature.kinds[objects], fits);
}

const std::vector<guard::TermId>& TraceGraph::earlier_aliases(TermId t) {
  std::vector<TermId>& all = aliases_[t];
  if (!all.empty()) return all;
  all.reserve(t + 1);
  all.push_back(guard::kNullTerm);
  // Neighbours mostly have the same kinds.
  guard::KindSet last = guard::kNoKind;
  bool fits = false;
  for (TermId y = 1; y < t; ++y) {
    if (!may_be_first(y)) continue;
    if (const guard::KindSet kinds = view_.terms[y].kinds; std::exchange(last, kinds) != kinds)
      fits = may_hold(t, kinds);
    if (fits) all.push_back(y);
  }
  return all;
}

TraceGraph::Index TraceGraph::is_fresh(TermId t) {
  if (view_.terms[t].form == guard::Term::Form::object) return NodeTable::kTrue;
  std::vector<Index> aliases;
  for (const TermId y : earlier_aliases(t)) aliases.push_back(nodes_.same(terms_[t], terms_[y]));
  return nodes_.negation(nodes_.any(aliases));
}

TraceGraph::Index TraceGraph::is_initial(TermId t) {
  const guard::Place& place = view_.terms[t].place;
  std::vector<Index> hits;
  if (view_.terms[place.base].cases)
    hits.push_back(nodes_.same(terms_[place.base], NodeTable::kNull));
  for (guard::WriteId w = place.after; w != guard::kAtEntry; w = view_.before(w))
    hits.push_back(nodes_.same(terms_[place.base], terms_[view_.write(w).place.base]));
  return nodes_.negation(nodes_.any(hits));
}

void TraceGraph::require(Index condition, Index consequence) {
  bounds_.push_back(nodes_.any({nodes_.negation(condition), consequence}));
}

TraceGraph::Index TraceGraph::sum(Index a, Index b) {
  return nodes_.add({Kind::operation,
                     {a, b},
                     PathGraph::Sort::number,
                     guard::NumberType::int32,
                     guard::NumberKind::add});
}

TraceGraph::Index TraceGraph::inherited(TermId t, const std::vector<Index>& numbers, Index own) {
  if (view_.terms[t].form == guard::Term::Form::object) return literal(0);
  std::vector<Index> pairs;
  pairs.reserve(2 * earlier_aliases(t).size() + 2);
  for (const TermId y : earlier_aliases(t))
    pairs.insert(pairs.end(), {nodes_.same(terms_[t], terms_[y]), numbers[y]});
  pairs.insert(pairs.end(), {NodeTable::kTrue, own});
  return nodes_.cases(std::move(pairs));
}

void TraceGraph::restrict_targets(TermId t) {
  const guard::Place& place = view_.terms[t].place;
  guard::KindTable& table = view_.signature.kinds;
  if (!table.overlap(place.access->all.admitted, guard::kOnlyNull))
    require(is_initial(t), nodes_.negation(nodes_.same(terms_[t], NodeTable::kNull)));
  const bool has_exceptions = std::ranges::any_of(
      program_.classes, [](const syntax::Class& c) { return c.is_stream || !c.never_as.empty(); });
  if (has_exceptions && place.access->by_holder.size() <= 1)
    require(is_fresh(t), has_class(t, place.access->all.fresh));
  for (const guard::Access::Targets& targets : place.access->by_holder)
    if (has_exceptions && place.access->by_holder.size() > 1)
      require(nodes_.all({is_fresh(t), has_class(place.base, targets.holders)}),
              has_class(t, targets.fresh));
  if (view_.restricted.empty() && !has_exceptions) return;
  for (const TermId y : earlier_aliases(t)) {
    const guard::Term& other = view_.terms[y];
    const bool is_exclusive = other.place.access != nullptr
                                  ? other.place.access->is_exclusive
                                  : program_.classes[table[other.kinds].front().of].is_stream;
    if (y == guard::kNullTerm || (!place.access->is_exclusive && !is_exclusive)) continue;
    const bool is_same_field =
        other.form == guard::Term::Form::read && other.place.access->field == place.access->field;
    require(nodes_.all({is_initial(t), is_fresh(y), nodes_.same(terms_[t], terms_[y])}),
            is_same_field ? nodes_.same(terms_[place.base], terms_[other.place.base])
                          : NodeTable::kFalse);
  }
}

void TraceGraph::separate_regions() {
  std::vector<Index> of_objects, of_elements;
  for (TermId t = 0; t < terms_.size(); ++t) {
    const auto& [access, base, after] = view_.terms[t].place;
    Index region = literal(0), element_region = region;
    if (access != nullptr) {
      const bool is_parameter = access->field == guard::kAbsent;
      const syntax::ClassId owner(access->owner);
      const syntax::Regions said =
          is_parameter ? program_[program_.entry].parameters[access->slot - 1].regions
                       : field(program_, owner, syntax::FieldSlot(access->slot)).regions;
      region = said.objects != 0 ? literal(said.objects)
                                 : (is_array(program_, owner) ? of_elements : of_objects)[base];
      element_region = said.elements != 0 ? literal(said.elements) : region;
    }
    of_objects.push_back(inherited(t, of_objects, region));
    of_elements.push_back(inherited(t, of_elements, element_region));
    if (access == nullptr) continue;
    std::vector<Index> admitted{
        nodes_.all({nodes_.add({Kind::equal, {of_objects[t], region}}),
                    nodes_.add({Kind::equal, {of_elements[t], element_region}})})};
    for (const TermId y : view_.objects)  // null and the constants are in every region
      if (y < t && !view_.signature.kinds[view_.terms[y].kinds].front().is_input())
        admitted.push_back(nodes_.same(terms_[t], terms_[y]));
    require(is_initial(t), nodes_.any(admitted));
  }
}

void TraceGraph::bound_depths() {
  std::vector<Index> depths;
  std::vector<std::uint32_t> deepest;
  for (TermId t = 0; t < terms_.size(); ++t) {
    const auto& [access, base, after] = view_.terms[t].place;
    const bool may_be_fresh = access != nullptr && may_be_first(t);
    depths.push_back(
        inherited(t, depths, may_be_fresh ? sum(depths[base], literal(access->step)) : literal(0)));
    std::uint32_t most = may_be_fresh ? deepest[base] + access->step : 0;
    if (most > view_.signature.k)
      require(nodes_.add({Kind::less, {literal(view_.signature.k), depths[t]}}), NodeTable::kFalse);
    if (view_.terms[t].form != guard::Term::Form::object)
      for (const TermId y : earlier_aliases(t)) most = std::max(most, deepest[y]);
    deepest.push_back(most);
  }
}

void TraceGraph::bound_scopes() {
  for (const auto [of, most] : view_.signature.scopes) {
    Index count = literal(0);
    std::int64_t room = most, possible = 0;
    for (TermId t = 0; t < terms_.size(); ++t) {
      const guard::KindSet counted =
          view_.signature.kinds.inputs_of_class(view_.terms[t].kinds, of);
      if (counted == guard::kNoKind || !may_be_first(t)) continue;
      if (view_.terms[t].form == guard::Term::Form::object) {
        room = std::max<std::int64_t>(room - 1, 0);
        continue;
      }
      ++possible;
      count = sum(count, nodes_.cases({nodes_.all({is_fresh(t), has_class(t, counted)}), literal(1),
                                       NodeTable::kTrue, literal(0)}));
    }
    if (possible > room)
      require(nodes_.add({Kind::less, {literal(room), count}}), NodeTable::kFalse);
  }
}

}  // namespace heapsum::report
