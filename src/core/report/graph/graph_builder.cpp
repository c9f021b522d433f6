// SPDX-License-Identifier: Apache-2.0
#include "graph_builder.hpp"

#include <algorithm>

#include <heapsum/report/describe/picture.hpp>

namespace heapsum::report {

GraphBuilder::GraphBuilder(const syntax::Program& program, const Naming& naming,
                           const semantics::Config& ended, Symbols symbols, Formulas formulas)
    : program_(program),
      naming_(naming),
      config_(ended),
      symbols_(std::move(symbols)),
      is_wordless_(formulas == Formulas::wordless) {
  for (std::size_t i = 0; i < ended.heap.input_count(); ++i) add_object(Location::input(i));
  if (program.has_this()) references_[Location::input(0)] = parameter(syntax::LocalSlot(0));
}

GraphBuilder::GraphBuilder(const syntax::Program& program, const Naming& naming,
                           const semantics::Config& ended)
    : GraphBuilder(program, naming, ended, nullptr, Formulas::whole) {
  translate_choices();
  std::vector<Index> tests;
  for (const guard::PathNode* n : ended.path.after(0))
    (n->is_fact ? bounds_ : tests).push_back(formula(n->conjunct));
  graph_.tests = nodes_.all(tests);
  graph_.bounds = nodes_.all(bounds_);
  if (has_result(naming, ended)) graph_.result = value(ended.outcome().value, NodeTable::kNull);
  for (std::size_t object = 0; object < locations_.size(); ++object)
    add_writes(object, [&](syntax::FieldSlot slot, Index at_entry) {
      return value(ended.heap[locations_[object]].fields[slot.index()], at_entry);
    });
}

void GraphBuilder::add_object(Location l) {
  locations_.push_back(l);
  graph_.objects.push_back({is_wordless_ ? "" : naming_.object(l),
                            is_wordless_ && l.is_input() ? "" : naming_.class_of(l), l.is_input(),
                            l.index() + 1});
}

void GraphBuilder::add_writes(
    std::size_t object,
    const std::function<Index(syntax::FieldSlot, Index at_entry)>& final_value) {
  const Location l = locations_[object];
  graph_.objects[object].reference = reference(l);
  if (naming_.values().is_value(l)) return;
  const semantics::Object& known = config_.heap[l];
  for (std::size_t f = 0; f < known.fields.size(); ++f) {
    const syntax::FieldSlot slot(f);
    const auto* r = std::get_if<semantics::Reference>(&known.fields[f]);
    const bool is_unread = r != nullptr
                               ? r->is_certain() && r->location().is_uninitialised()
                               : std::holds_alternative<semantics::Unread>(known.fields[f]);
    const auto has_it = [&](syntax::ClassId of) { return syntax::has_slot(program_, of, slot); };
    // A wordless path has not listed its heap, so it cannot tell which fields are unread.
    if ((is_unread && !is_wordless_) || std::ranges::none_of(config_.heap.classes(l), has_it) ||
        syntax::field(program_, known.of, slot).is_ghost ||
        naming_.source().field_name(known.of, slot).empty())
      continue;
    const Index at_entry = cell(l, slot), at_end = final_value(slot, at_entry);
    if (at_end != at_entry) graph_.objects[object].writes.push_back({at_entry, at_end});
  }
}

GraphBuilder::Index GraphBuilder::value(const semantics::Value& v, Index at_entry) {
  if (const auto* f = std::get_if<guard::Formula>(&v)) return formula(*f);
  if (const auto* t = std::get_if<guard::NumberTerm>(&v)) return number(*t);
  const auto* r = std::get_if<semantics::Reference>(&v);
  if (r == nullptr) return at_entry;
  if (r->of_input() && at_entry != NodeTable::kNull) return at_entry;
  std::vector<Index> pairs;
  for (const auto& [guard, l] : config_.current(*r).set())
    if (guard.is_true() || naming_.settled().value(guard) != false)
      pairs.insert(pairs.end(), {formula(guard), l.is_uninitialised() ? at_entry : reference(l)});
  return nodes_.cases(std::move(pairs));
}

GraphBuilder::Index GraphBuilder::formula(guard::Formula f) {
  const Index positive = f.is_constant() ? NodeTable::kTrue : translated({false, f.node()});
  return f.negated() ? nodes_.negation(positive) : positive;
}

GraphBuilder::Index GraphBuilder::number(guard::NumberTerm t) {
  if (!t.is_literal()) return translated({true, t.node()});
  return nodes_.add({.kind = Kind::literal,
                     .sort = PathGraph::Sort::number,
                     .type = t.width(),
                     .value = t.value()});
}

GraphBuilder::Index GraphBuilder::translated(guard::NodeRef root) {
  if (const auto known = translated_.find(root); known != translated_.end()) return known->second;
  const guard::Terms& terms = naming_.terms();
  if (const Index defined = symbols_ ? symbols_(root) : guard::kAbsent; defined != guard::kAbsent)
    return translated_[root] = defined;
  std::vector<guard::NodeRef> stack;
  guard::post_order(
      terms, root, stack, [&](guard::NodeRef n) { return translated_.contains(n); },
      [&](guard::NodeRef n) {
        const Index defined = symbols_ ? symbols_(n) : guard::kAbsent;
        if (defined != guard::kAbsent) return void(translated_.emplace(n, defined));
        translated_.emplace(n, n.is_number ? translate(terms.number_node(n.index))
                                           : translate(terms.node(n.index)));
      });
  return translated_.at(root);
}

GraphBuilder::Index GraphBuilder::translate(const guard::FormulaNode& n) {
  using guard::FormulaKind;
  switch (n.kind) {
    case FormulaKind::pick: return pick(guard::ChoiceId(n.a), n.b);
    case FormulaKind::symbol: return content_of(config_.inputs.bools[n.a]);
    case FormulaKind::conjunction:
      return nodes_.all({formula(n.left_child()), formula(n.right_child())});
    case FormulaKind::less: return nodes_.add({Kind::less, {number(n.left), number(n.right)}});
    case FormulaKind::equal: return nodes_.add({Kind::equal, {number(n.left), number(n.right)}});
    case FormulaKind::same: return nodes_.add({Kind::same, {number(n.left), number(n.right)}});
    case FormulaKind::truth: break;
  }
  return NodeTable::kTrue;
}

GraphBuilder::Index GraphBuilder::translate(const guard::NumberNode& n) {
  if (n.kind == guard::NumberKind::symbol) return content_of(config_.inputs.ints[n.symbol]);
  if (n.kind == guard::NumberKind::if_then_else)
    return nodes_.cases({formula(n.condition), number(n.left), NodeTable::kTrue, number(n.right)});
  std::vector<Index> operands{number(n.left)};
  if (operation(n.kind).form == guard::NumberForm::binary) operands.push_back(number(n.right));
  return nodes_.add(
      {Kind::operation, std::move(operands), PathGraph::Sort::number, n.type, n.kind});
}

}  // namespace heapsum::report
