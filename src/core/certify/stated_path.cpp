// SPDX-License-Identifier: Apache-2.0
#include "stated_path.hpp"

#include <fmt/format.h>

#include <heapsum/semantics/deferred.hpp>

namespace heapsum::certify {
namespace {

/// Returns the formulas from which the export has made the tests.
std::vector<guard::Formula> tested_formulas(const semantics::Config& ended) {
  std::vector<guard::Formula> all;
  for (const auto* link = ended.trace.newest.get(); link != nullptr; link = link->before.get())
    if (const auto* test = std::get_if<guard::Literal>(&link->entry);
        test != nullptr && test->role != guard::Literal::Role::bound)
      all.push_back(test->formula);
  std::reverse(all.begin(), all.end());
  if (!ended.is_deferred())
    for (const guard::PathNode* n : ended.path.after(0))
      if (!n->is_fact) all.push_back(n->conjunct);
  return all;
}

}  // namespace

StatedPath::StatedPath(Vocabulary& words, const Claim& claim)
    : words_(words),
      terms_(words.terms),
      graph_(claim.graph),
      translated_(graph_.nodes.size(), guard::kAbsent) {
  list_tests(claim.ended);
  for (const report::smt::Store& store : report::smt::stores(graph_))
    stores_[words_.field_of(graph_.nodes[store.write.cell])].push_back(store);
}

Term StatedPath::term(report::PathGraph::Index root) {
  post_order(
      graph_.nodes, root, [&](Term n) { return translated_[n] != guard::kAbsent; },
      [&](Term n) { translated_[n] = translated(graph_.nodes[n]); });
  return translated_[root];
}

Term StatedPath::translated(Node node) {
  if (node.kind == Kind::parameter && node.name == "this") return words_.given_object(0);
  if (node.kind == Kind::object) {
    const auto index = static_cast<std::size_t>(node.value);
    const report::PathGraph::Object& object = graph_.objects[index];
    // Any other input object has an access path, unless a call by contract has left it behind.
    if (object.is_input && index >= semantics::given_inputs(words_.program))
      throw Undecided("SMT-LIB cannot express a call by contract");
    return object.is_input ? words_.given_object(index)
                           : terms_.allocated_object(object.of, object.number);
  }
  for (Term& operand : node.operands) operand = translated_[operand];
  return terms_.simplified(std::move(node));
}

void StatedPath::list_tests(const semantics::Config& ended) {
  const std::vector<guard::Formula> formulas = tested_formulas(ended);
  const Node& whole = graph_.nodes[graph_.tests];
  const std::vector<Term> parts = whole.kind == Kind::conjunction && formulas.size() > 1
                                      ? whole.operands
                                      : std::vector{graph_.tests};
  std::vector<guard::Formula> forks;
  if (parts.size() == formulas.size())
    for (const semantics::Event& e : ended.history.with_conditions())
      if (is_decision(e) && !e.forced) forks.push_back(e.added);
  std::size_t next = 0;
  for (std::size_t i = 0; i < parts.size(); ++i) {
    tests_.push_back({term(parts[i]), next < forks.size() && forks[next] == formulas[i]});
    if (tests_.back().is_of_fork) ++next;
  }
}

std::optional<Term> StatedPath::result() {
  return graph_.result ? std::optional(term(*graph_.result)) : std::nullopt;
}

StatedPath::Entry StatedPath::entry_of(const report::smt::Store& store) {
  const Entry plain{term(graph_.nodes[store.write.cell].operands[0]), term(store.exists),
                    term(store.write.value)};
  if (path_.empty()) return plain;
  if (const auto known = named_.find(&store); known != named_.end()) return known->second;
  const auto named = [&, number = named_.size() + 1](std::string_view role, Term t) {
    return terms_.named(fmt::format("{} {} {}", path_, role, number), t);
  };
  const Entry entry{named("holder", plain.holder),
                    plain.guard == kTrue ? kTrue : named("guard", plain.guard),
                    named("value", plain.value)};
  Node of_holder = terms_[term(store.write.cell)];
  of_holder.operands = {entry.holder};
  cells_.push_back(
      terms_.same(named("cell", term(store.write.cell)), terms_.verbatim(std::move(of_holder))));
  return named_.emplace(&store, entry).first->second;
}

Term StatedPath::agrees(WriteLog& heap, Term holder, ClassId of, FieldSlot slot) {
  const syntax::Field& declared = field(words_.program, of, slot);
  if (declared.is_ghost || (!is_array(words_.program, of) && declared.is_gap())) return kTrue;
  const Term at_entry = words_.cell(holder, of, slot);
  std::vector<Term> cases;
  if (const auto found = stores_.find(words_.field_of(terms_[at_entry])); found != stores_.end())
    for (const report::smt::Store& store : found->second) {
      const Entry entry = entry_of(store);
      cases.insert(cases.end(),
                   {terms_.all({terms_.same(holder, entry.holder), entry.guard}), entry.value});
    }
  cases.push_back(at_entry);
  const Term stated = terms_.cases(cases);
  if (terms_[at_entry].kind == Kind::field)
    return terms_.same(stated, heap.read({holder, of, slot}).value);
  const Term index = terms_.integer(terms_[at_entry].value);
  const Term is_element = terms_.less(index, heap.read({holder, of, syntax::kLength}).value);
  return terms_.implies(is_element,
                        terms_.same(stated, heap.read({holder, of, kElements, index}).value));
}

/// The export lists each allocated object that its terms mention, with all of its fields or elements.
Term StatedPath::agrees_on_allocated(WriteLog& heap, const report::PathGraph::Object& object) {
  const ClassId of = words_.class_named(object.of);
  const Term holder = terms_.allocated_object(object.of, object.number);
  std::size_t slots = words_.program[of].fields.size();
  std::vector<Term> parts;
  if (is_array(words_.program, of)) {
    slots = object.writes.size();
    const Term length = heap.read({holder, of, syntax::kLength}).value;
    parts.push_back(terms_.less(length, terms_.integer(static_cast<std::int64_t>(slots))));
  }
  for (FieldSlot slot; slot.index() < slots; ++slot.value)
    parts.push_back(agrees(heap, holder, of, slot));
  return terms_.all(parts);
}

std::vector<Term> StatedPath::has_final_heap(WriteLog& heap) {
  const syntax::Program& program = words_.program;
  // A field that neither side writes needs no claim.
  for (const auto& [cell, value] : heap.writes()) {
    if (terms_.is_allocated(cell.holder) == kTrue) continue;
    if (cell.index == kNull) {
      stores_[{semantics::deferred::declaring_class(program, cell.of, cell.slot), cell.slot}];
      continue;
    }
    for (const ClassId of : words_.classes(cell.of))
      for (std::size_t i = 0; i < words_.bounds.room_in(program, of); ++i)
        stores_[{of, syntax::element_slot(i)}];
  }
  std::vector<Term> claims;
  for (const auto& [written, stores] : stores_) {
    const auto [of, slot] = written;
    if (is_array(program, of) && slot.index() > words_.bounds.room_in(program, of)) continue;
    const Term holder = of == program.statics ? words_.statics() : words_.any_object();
    const Term has_field =
        is_array(program, of) ? words_.has_class(holder, {&of, 1}) : words_.is_instance(holder, of);
    claims.push_back(terms_.implies(has_field, agrees(heap, holder, of, slot)));
  }
  for (const report::PathGraph::Object& object : graph_.objects)
    if (!object.is_input) claims.push_back(agrees_on_allocated(heap, object));
  return claims;
}

std::vector<Term> StatedPath::has_named_final_heap(WriteLog& heap, const std::string& path) {
  path_ = path;
  std::vector<Term> claims = has_final_heap(heap);
  path_.clear();
  claims.insert(claims.begin(), cells_.begin(), cells_.end());
  return claims;
}

}  // namespace heapsum::certify
