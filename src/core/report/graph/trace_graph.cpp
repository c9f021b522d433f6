// SPDX-License-Identifier: Apache-2.0
#include "graph/trace_graph.hpp"

#include <heapsum/semantics/numbers.hpp>

#include <algorithm>

namespace heapsum::report {

TraceGraph::TraceGraph(const semantics::Machine& machine, const Naming& naming,
                       const semantics::Config& ended,
                       const semantics::deferred::Expansion& expansion, Formulas formulas)
    : program_(machine.program()),
      view_(machine.oracle().traces()->view()),
      ended_(ended),
      expansion_(expansion),
      builder_(
          program_, naming, expansion.state, [this](guard::NodeRef n) { return symbol(n); },
          formulas),
      nodes_(builder_.nodes_) {
  add_entries();
  add_bounds();
  PathGraph& graph = builder_.graph_;
  for (std::size_t i = 0; i < expansion.terms.size(); ++i) {
    builder_.references_[semantics::Location::input(i)] = terms_[expansion.terms[i]];
    graph.objects[i].exists =
        builder_.formula(expansion.state.heap.input(semantics::Location::input(i)).exists);
  }
  graph.tests = nodes_.all(tests_);
  graph.bounds = nodes_.all(bounds_);
  if (has_result(naming, ended))
    graph.result = builder_.value(ended.outcome().value, NodeTable::kNull);
  add_log();
  if (expansion.sets.empty()) return;
  for (std::size_t object = 0; object < graph.objects.size(); ++object) add_final_fields(object);
}

/// In the order of the trace, so that a long chain of reads needs no recursion.
void TraceGraph::add_entries() {
  for (const guard::TraceLink* link : view_.links) {
    if (const auto* literal = std::get_if<guard::Literal>(&link->entry))
      (literal->role == guard::Literal::Role::bound ? bounds_ : tests_)
          .push_back(builder_.formula(literal->formula));
    if (link->size > ended_.trace.newest->size) continue;
    if (const auto* t = std::get_if<guard::Term>(&link->entry)) {
      terms_.push_back(term(*t));
      builder_.references_[semantics::Location::symbolic(terms_.size() - 1)] = terms_.back();
    }
    if (const auto* s = std::get_if<guard::Symbol>(&link->entry);
        s != nullptr && s->place.after != guard::kAtEntry)
      content(s->value);
  }
}

TraceGraph::Index TraceGraph::term(const guard::Term& t) {
  std::vector<Index> pairs;
  switch (t.form) {
    case guard::Term::Form::object:
      return builder_.reference(
          semantics::deferred::location_of(view_, static_cast<TermId>(terms_.size())));
    case guard::Term::Form::parameter:
      return builder_.parameter(syntax::LocalSlot(t.place.access->slot));
    case guard::Term::Form::read:
      if (!view_.terms[t.place.base].cases) return read(t.place);
      return nodes_.cases({nodes_.same(terms_[t.place.base], NodeTable::kNull), NodeTable::kNull,
                           NodeTable::kTrue, read(t.place)});
    case guard::Term::Form::select:
      for (const auto& [when, value] : *t.cases)
        pairs.insert(pairs.end(), {builder_.formula(when), terms_[value]});
      break;
  }
  return nodes_.cases(std::move(pairs));
}

TraceGraph::Index TraceGraph::symbol(guard::NodeRef n) {
  if (view_.symbol_at(n) == nullptr) return guard::kAbsent;
  const guard::Symbol& s = *view_.symbol_at(n);
  if (s.form == guard::Symbol::Form::parameter) return guard::kAbsent;
  if (s.form == guard::Symbol::Form::read) return read(s.place);
  return s.fact.form == guard::Fact::Form::same ? nodes_.same(terms_[s.fact.a], terms_[s.fact.b])
                                                : among(s.fact.a, s.fact.b);
}

TraceGraph::Index TraceGraph::content(const guard::Content& c) {
  return builder_.value(semantics::deferred::value_of(view_, c), NodeTable::kNull);
}

TraceGraph::Index TraceGraph::read(const guard::Place& place) {
  std::vector<Index> pairs;
  for (guard::WriteId w = place.after; w != guard::kAtEntry; w = view_.before(w)) {
    const guard::Write& write = view_.write(w);
    pairs.insert(pairs.end(),
                 {nodes_.same(terms_[place.base], terms_[write.place.base]), content(write.value)});
    if (write.place.base == place.base) return nodes_.cases(std::move(pairs));
  }
  pairs.insert(pairs.end(), {NodeTable::kTrue, at_entry(place)});
  return nodes_.cases(std::move(pairs));
}

/// Each class of arrays has its own functions.
TraceGraph::Index TraceGraph::at_entry(const guard::Place& place) {
  const syntax::ClassId owner(place.access->owner);
  const syntax::FieldSlot slot(place.access->slot);
  if (place.access->is_ghost) {
    const syntax::Type type = syntax::field(program_, owner, slot).type.resolved;
    if (type.is_number()) return builder_.number(semantics::literal(type, 0));
    return type.is_reference() ? NodeTable::kNull : NodeTable::kFalse;
  }
  std::vector<Index> pairs;
  const Index base = terms_[place.base];
  for (const guard::Kind& kind : view_.signature.kinds[place.access->all.holders])
    if (const syntax::ClassId of(kind.of);
        of != owner && kind.is_input() && syntax::is_array(program_, of))
      pairs.insert(pairs.end(),
                   {builder_.has_class(base, {&of, 1}), builder_.cell(base, of, slot)});
  pairs.insert(pairs.end(), {NodeTable::kTrue, builder_.cell(base, owner, slot)});
  return nodes_.cases(std::move(pairs));
}

/// Tests the classes of the input objects among the kinds.
TraceGraph::Index TraceGraph::has_class(TermId t, guard::KindSet kinds) {
  std::vector<syntax::ClassId> classes;
  for (const guard::Kind& kind : view_.signature.kinds[kinds])
    if (kind.is_input() && (classes.empty() || classes.back().value != kind.of))
      classes.emplace_back(kind.of);
  return builder_.has_class(terms_[t], classes);
}

TraceGraph::Index TraceGraph::among(TermId t, guard::KindSet kinds) {
  guard::KindTable& table = view_.signature.kinds;
  std::vector<Index> pairs;
  for (const TermId object : view_.objects) {
    const guard::KindSet own = view_.terms[object].kinds;
    if (object > t || !table.overlap(own, view_.terms[t].kinds)) continue;
    const bool by_class = object != guard::kNullTerm &&
                          std::ranges::any_of(table[kinds], [&](const guard::Kind& kind) {
                            return kind.is_input() && kind.of == table[own].front().of;
                          });
    if (table.overlap(own, kinds) != by_class)
      pairs.insert(pairs.end(), {nodes_.same(terms_[t], terms_[object]),
                                 by_class ? NodeTable::kFalse : NodeTable::kTrue});
  }
  pairs.insert(pairs.end(), {NodeTable::kTrue, has_class(t, kinds)});
  return nodes_.cases(std::move(pairs));
}

void TraceGraph::add_log() {
  // Only SMT-LIB uses the log, and it takes a program with all its parts.
  if (builder_.naming_.source().has_generated_parts()) return;
  for (auto w = static_cast<guard::WriteId>(view_.writes.size()); w != guard::kAtEntry; --w) {
    const guard::Place& place = view_.write(w).place;
    const syntax::ClassId owner(place.access->owner);
    if (place.access->is_ghost || syntax::has_length(program_, owner)) continue;
    builder_.graph_.log.push_back(
        {builder_.cell(terms_[place.base], owner, syntax::FieldSlot(place.access->slot)),
         content(view_.write(w).value)});
  }
}

void TraceGraph::add_final_fields(std::size_t object) {
  const semantics::Location l = builder_.locations_[object];
  const bool is_left_to_log =
      builder_.is_wordless_ && l.is_input() && !has_length(program_, expansion_.state.heap[l].of);
  // Its cells get their nodes all the same, since an export numbers its terms in the order of the nodes.
  builder_.add_writes(object, [&](syntax::FieldSlot slot, Index before) {
    if (is_left_to_log) return before;
    const guard::FieldId field =
        semantics::deferred::field_id(program_, view_.signature, builder_.owner_of(l, slot), slot);
    if (l.is_input() ||
        semantics::deferred::is_published(view_, semantics::deferred::term_at(view_, l), field))
      return final_field(l, field, before);
    return builder_.value(ended_.heap[l].fields[slot.index()], before);
  });
}

TraceGraph::Index TraceGraph::final_field(semantics::Location l, guard::FieldId field,
                                          Index otherwise) {
  std::vector<Index> pairs;
  for (guard::WriteId w = view_.log(field).last(); w != guard::kAtEntry; w = view_.before(w)) {
    const guard::Write& write = view_.write(w);
    const guard::Formula is_base = expansion_.sets[write.place.base].guard_of(l);
    if (is_base.is_false()) continue;
    const Index hits = is_base.is_true()
                           ? NodeTable::kTrue
                           : nodes_.same(terms_[write.place.base], builder_.reference(l));
    pairs.insert(pairs.end(), {hits, content(write.value)});
    if (hits == NodeTable::kTrue) return nodes_.cases(std::move(pairs));
  }
  pairs.insert(pairs.end(), {NodeTable::kTrue, otherwise});
  return nodes_.cases(std::move(pairs));
}

}  // namespace heapsum::report
