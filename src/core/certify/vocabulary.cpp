// SPDX-License-Identifier: Apache-2.0
#include "vocabulary.hpp"

#include <heapsum/semantics/deferred.hpp>
#include <heapsum/semantics/numbers.hpp>

namespace heapsum::certify {
namespace {

Node with_sort(Node node, syntax::Type type) {
  node.sort = type.is_reference() ? Sort::reference : type.is_number() ? Sort::number : Sort::truth;
  node.type = semantics::number_type(type.kind);
  return node;
}

}  // namespace

Vocabulary::Vocabulary(const syntax::Program& of, semantics::Bounds within)
    : program(of), bounds(std::move(within)), classes_(of.classes.size()) {
  for (ClassId c; c.index() < program.classes.size(); ++c.value)
    if (program[c].kind != syntax::Class::Kind::family) by_name_.emplace(program[c].name, c);
}

const std::vector<ClassId>& Vocabulary::classes(ClassId type) {
  std::vector<ClassId>& all = classes_[type.index()];
  if (!all.empty()) return all;
  if (type == program.statics) return all = {type};
  for (ClassId c; c.index() < program.classes.size(); ++c.value) {
    const bool has_objects = program[c].kind == syntax::Class::Kind::concrete ||
                             is_array(program, c) ||
                             (program.has_this() && c == program.entry_owner);
    if (has_objects && is_subclass(program, c, type)) all.push_back(c);
  }
  return all;
}

Term Vocabulary::has_class(Term reference, std::span<const ClassId> among) {
  std::vector<Term> parts;
  for (const ClassId c : among) parts.push_back(terms.has_class(reference, program[c].name));
  return terms.any(std::move(parts));
}

Term Vocabulary::default_value(syntax::Type type) {
  if (type.is_number()) return terms.literal(semantics::literal(type, 0));
  return type.is_reference() ? kNull : kFalse;
}

Term Vocabulary::given_object(std::size_t index) {
  const ClassId of = index == 0 && program.has_this()             ? program.entry_owner
                     : index < semantics::first_constant(program) ? program.statics.value()
                                                                  : program.string.value();
  return terms.input_object(program[of].name, index);
}

Term Vocabulary::parameter(const syntax::Parameter& p) {
  return terms.verbatim(with_sort({.kind = Kind::parameter, .name = p.name}, p.type.resolved));
}

Node Vocabulary::cell_node(Term holder, ClassId of, FieldSlot slot) const {
  const syntax::Field& declared = field(program, of, slot);
  Node node = with_sort({Kind::field, {holder}}, declared.type.resolved);
  node.owner = program[semantics::deferred::declaring_class(program, of, slot)].name;
  if (is_array(program, of) && slot != syntax::kLength) {
    node.kind = Kind::element;
    node.value = static_cast<std::int64_t>(element_index(slot));
  } else {
    node.name = declared.name;
  }
  return node;
}

std::pair<ClassId, FieldSlot> Vocabulary::field_of(const Node& cell) const {
  const ClassId of = by_name_.at(cell.owner);
  if (cell.kind == Kind::element)
    return {of, syntax::element_slot(static_cast<std::size_t>(cell.value))};
  FieldSlot slot;
  while (program[of].fields.at(slot.index()).name != cell.name) ++slot.value;
  return {of, slot};
}

Term Vocabulary::any_object() {
  return terms.verbatim({.kind = Kind::parameter, .sort = Sort::reference, .name = "any object"});
}

Term Vocabulary::is_of_type(Term t, syntax::Type type) {
  if (type.is_number()) return terms.same(t, terms.converted(t, terms[t].type));
  if (!type.is_reference()) return kTrue;
  return terms.all({terms.negation(terms.allocation_mark(t)),
                    terms.any({terms.same(t, kNull), is_instance(t, type.of)})});
}

/// Objects differ, because a function gives each another number. Null has a class of its own, without a name.
Term Vocabulary::axiom_of_object(Term t) {
  const Node& n = terms[t];
  std::vector<Term> facts{
      terms.verbatim({.kind = Kind::has_class, .operands = {t}, .name = n.name}),
      terms.same(terms.allocation_mark(t), terms.is_allocated(t)),
      terms.same(
          terms.verbatim(
              {.kind = Kind::field, .operands = {t}, .sort = Sort::number, .name = "number"}),
          terms.integer(t))};
  if (t != kNull && terms.is_allocated(t) == kFalse)
    if (const auto* text = semantics::constant_at(program, static_cast<std::size_t>(n.value)))
      facts.push_back(terms.same(cell(t, program.string.value(), syntax::kLength),
                                 terms.integer(text->length)));
  return terms.all(std::move(facts));
}

Term Vocabulary::axiom(Term t) {
  const Node& n = terms[t];
  if (t == kNull || n.kind == Kind::object) return axiom_of_object(t);
  if (n.kind == Kind::parameter && !is_stated_name(n)) {
    for (const syntax::Parameter& p : program[program.entry].parameters)
      if (p.name == n.name) return is_of_type(t, p.type.resolved);
    return terms.negation(terms.allocation_mark(t));
  }
  if (!is_unknown(n) || n.owner.empty()) return kTrue;
  const auto [of, slot] = field_of(n);
  if (has_length(program, of) && slot == syntax::kLength)
    return terms.less_equal(terms.integer(0), t);
  return is_of_type(t, field(program, of, slot).type.resolved);
}

}  // namespace heapsum::certify
