// SPDX-License-Identifier: Apache-2.0
// The input objects and choices of a path as terms. Formulas were simplified on the ground that a choice picks exactly one
// target, so the last target is "none of the others". That it really is the content goes into the path's bounds.
#include <algorithm>

#include <heapsum/semantics/input_heap.hpp>
#include <heapsum/semantics/numbers.hpp>

#include "graph_builder.hpp"

namespace heapsum::report {

PathGraph::Node typed(PathGraph::Node node, syntax::Type type) {
  if (type.is_reference()) node.sort = PathGraph::Sort::reference;
  if (!type.is_number()) return node;
  node.sort = PathGraph::Sort::number;
  node.type = semantics::number_type(type.kind);
  return node;
}

void GraphBuilder::translate_choices() {
  // A new object also differs from a constant that no choice has as a target.
  for (std::size_t i = 0; i < config_.heap.input_count(); ++i)
    if (semantics::constant_at(program_, i) != nullptr) reference(Location::input(i));
  std::vector<semantics::InputReference> all;
  all.reserve(config_.inputs.references.size());
  for (std::size_t i = 0; i < config_.inputs.references.size(); ++i)
    all.push_back(config_.inputs.references[i]);
  if (std::ranges::count(config_.history.events(), semantics::Event::Kind::join,
                         &semantics::Event::kind) == 0) {
    for (auto first = all.begin(); first != all.end();) {
      const auto last =
          std::find_if(first, all.end(), [&](const auto& r) { return r.choice != first->choice; });
      translate_choice({std::exchange(first, last), last});
    }
    return;
  }
  // Merged flows found their objects in different orders, so each object stays a variable.
  for (const semantics::InputReference& r : all) {
    const Index content = content_of(r);
    for (const Location l : *r.targets)
      picks_[r.choice].push_back(nodes_.same(content, reference(l)));
  }
  for (const semantics::InputReference& r : all)
    bounds_.push_back(nodes_.any({formula(!r.when), nodes_.any(picks_[r.choice])}));
  for (std::size_t i = 0; i < config_.heap.input_count(); ++i)
    graph_.objects[i].exists = formula(config_.heap.input(Location::input(i)).exists);
}

/// Until all choices are translated, `exists` says that an object has been found so far.
void GraphBuilder::translate_choice(std::span<const semantics::InputReference> places) {
  const semantics::InputReference& r = places.front();
  std::vector<Index> guards, pairs, admitted;
  for (const semantics::InputReference& place : places)
    pairs.insert(pairs.end(), {guards.emplace_back(formula(place.when)), content_of(place)});
  const Index when = nodes_.any(guards), content = nodes_.cases(pairs);
  const auto is_fresh = [&](Location l) { return naming_.is_fresh_target(r, l); };
  std::vector<Index>& picks = picks_[r.choice];
  for (const Location l : *r.targets) {
    Index is_it = NodeTable::kTrue;
    if (is_fresh(l)) {
      is_it = is_new_object(r, content, l);
    } else if (!l.is_uninitialised()) {
      is_it = nodes_.all({l.is_input() ? graph_.objects[l.index()].exists : is_it,
                          nodes_.same(content, reference(l))});
    }
    admitted.push_back(is_it);
    if (admitted.size() == r.targets->size()) {
      is_it = nodes_.negation(nodes_.any(picks));
    } else if (is_fresh(l)) {
      is_it = nodes_.all({nodes_.negation(nodes_.any(picks)), is_it});
    } else if (l.is_uninitialised()) {
      is_it = NodeTable::kFalse;
    }
    picks.push_back(is_it);
  }
  bounds_.push_back(nodes_.any({nodes_.negation(when), nodes_.any(admitted)}));
  for (std::size_t i = 0; i < picks.size(); ++i) {
    const Location l = (*r.targets)[i];
    if (!is_fresh(l)) continue;
    const Index found = nodes_.all({when, picks[i]});
    Index& exists = graph_.objects[l.index()].exists;
    exists = references_.emplace(l, content).second ? found : nodes_.any({exists, found});
  }
}

/// What a new object needs beyond differing from the choice's other targets.
GraphBuilder::Index GraphBuilder::is_new_object(const semantics::InputReference& r, Index content,
                                                Location fresh) {
  const auto classes = config_.heap.classes(fresh);
  std::vector<Index> parts{has_class(content, classes)};
  for (const auto& [l, other] : references_)
    if (l.is_input() && std::ranges::count(*r.targets, l) == 0 &&
        std::ranges::find_first_of(classes, config_.heap.classes(l)) != classes.end())
      parts.push_back(nodes_.negation(
          nodes_.all({graph_.objects[l.index()].exists, nodes_.same(content, other)})));
  return nodes_.all(parts);
}

GraphBuilder::Index GraphBuilder::pick(guard::ChoiceId choice, std::uint32_t value) {
  if (const auto known = picks_.find(choice); known != picks_.end()) return known->second[value];
  const auto object = std::ranges::find_if(locations_, [&](Location l) {
    return config_.heap[l].kind && config_.heap[l].kind->choice == choice;
  });
  HS_CHECK(object != locations_.end());
  const auto classes = config_.heap.classes(*object);
  if (value + 1 < classes.size()) return has_class(reference(*object), classes.subspan(value, 1));
  return nodes_.negation(has_class(reference(*object), classes.first(value)));
}

GraphBuilder::Index GraphBuilder::has_class(Index reference,
                                            std::span<const syntax::ClassId> classes) {
  std::vector<Index> parts;
  for (const syntax::ClassId of : classes)
    parts.push_back(
        nodes_.add({.kind = Kind::has_class, .operands = {reference}, .name = naming_.type(of)}));
  return nodes_.any(parts);
}

GraphBuilder::Index GraphBuilder::reference(Location l) {
  if (l.is_symbolic() && config_.is_deferred()) return references_.at(l);
  if (l.is_symbolic()) return content_of(config_.inputs.symbolic[l.index()]);
  if (!l.is_object()) return NodeTable::kNull;
  if (const auto known = references_.find(l); known != references_.end()) return known->second;
  if (!l.is_input()) add_object(l);
  const auto object = static_cast<std::int64_t>(l.is_input() ? l.index() : locations_.size() - 1);
  return references_[l] = nodes_.add(
             {.kind = Kind::object, .sort = PathGraph::Sort::reference, .value = object});
}

syntax::ClassId GraphBuilder::owner_of(Location holder, syntax::FieldSlot slot) const {
  syntax::ClassId of = config_.heap[holder].of;
  for (const syntax::ClassId one : config_.heap.classes(holder))
    if (syntax::has_slot(program_, one, slot)) of = one;
  return of;
}

GraphBuilder::Index GraphBuilder::cell(Location holder, syntax::FieldSlot slot) {
  return cell(reference(holder), owner_of(holder, slot), slot);
}

GraphBuilder::Index GraphBuilder::cell(Index holder, syntax::ClassId of, syntax::FieldSlot slot) {
  PathGraph::Node node =
      typed({Kind::field, {holder}}, syntax::field(program_, of, slot).type.resolved);
  node.owner = naming_.type(declaring_class(program_, of, slot));
  if (syntax::is_array(program_, of) && slot != syntax::kLength) {
    node.kind = Kind::element;
    node.value = static_cast<std::int64_t>(syntax::element_index(slot));
  } else {
    node.name = naming_.source().field_name(of, slot);
    if (node.name.empty()) node.name = syntax::field_name(program_, of, slot);
  }
  return nodes_.add(std::move(node));
}

GraphBuilder::Index GraphBuilder::parameter(syntax::LocalSlot slot) {
  if (slot.index() == 0) return nodes_.add(typed({.kind = Kind::parameter, .name = "this"}, {}));
  const syntax::Parameter& p = program_[program_.entry].parameters[slot.index() - 1];
  return nodes_.add(typed({.kind = Kind::parameter, .name = naming_.source().variable_name(p.name)},
                          p.type.resolved));
}

}  // namespace heapsum::report
