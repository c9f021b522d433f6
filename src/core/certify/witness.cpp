// SPDX-License-Identifier: Apache-2.0
#include "witness.hpp"

#include <heapsum/explore/concrete.hpp>
#include <heapsum/semantics/numbers.hpp>

namespace heapsum::certify {

bool Witness::fits(const semantics::InputValue& v, syntax::Type type) const {
  if (const auto* i = std::get_if<semantics::ObjectIndex>(&v))
    return type.is_reference() && i->index() < input_.objects.size() &&
           is_subclass(words_.program, input_.objects[i->index()].of, type.of);
  const auto* n = std::get_if<std::int64_t>(&v);
  const auto [least, greatest] = range_of(semantics::number_type(type.kind));
  return v.index() == semantics::default_input(type).index() &&
         (n == nullptr || (least <= *n && *n <= greatest));
}

bool Witness::is_well_typed() const {
  const syntax::Program& program = words_.program;
  const auto& parameters = program[program.entry].parameters;
  for (std::size_t i = 0; i < parameters.size(); ++i)
    if (!fits(input_.arguments.at(i), parameters[i].type.resolved)) return false;
  for (const auto& [of, fields] : input_.objects) {
    for (FieldSlot slot; slot.index() < fields.size(); ++slot.value)
      if (!fits(fields[slot.index()], field(program, of, slot).type.resolved)) return false;
    if (!has_length(program, of)) continue;
    const std::int64_t length = std::get<std::int64_t>(fields.at(0));
    if (is_array(program, of) ? length + 1 != std::ssize(fields) : length < 0) return false;
  }
  return true;
}

Term Witness::value(Term root) {
  post_order(
      words_.terms, root, [&](Term t) { return values_.contains(t); },
      [&](Term t) { values_.emplace(t, evaluated(words_.terms[t])); });
  return values_.at(root);
}

Term Witness::constant(const semantics::InputValue& v, syntax::Type type) {
  if (const auto* i = std::get_if<semantics::ObjectIndex>(&v))
    return words_.terms.input_object(words_.program[input_.objects[i->index()].of].name,
                                     i->index());
  if (const auto* n = std::get_if<std::int64_t>(&v))
    return words_.terms.literal(semantics::literal(type, *n));
  if (const auto* b = std::get_if<bool>(&v)) return *b ? kTrue : kFalse;
  return kNull;
}

Term Witness::evaluated(Node node) {
  const syntax::Program& program = words_.program;
  TermTable& terms = words_.terms;
  for (Term& operand : node.operands) operand = values_.at(operand);
  if (!is_unknown(node)) return terms.simplified(std::move(node));
  if (node.kind == Kind::parameter) {
    const auto& parameters = program[program.entry].parameters;
    std::size_t i = 0;
    while (parameters.at(i).name != node.name) ++i;
    return constant(input_.arguments[i], parameters[i].type.resolved);
  }
  const Term holder = node.operands[0];
  if (node.owner.empty()) return terms.is_allocated(holder);
  const auto [of, slot] = words_.field_of(node);
  const syntax::Type type = field(program, of, slot).type.resolved;
  if (holder != kNull && terms.is_allocated(holder) == kFalse) {
    const auto& object = input_.objects[static_cast<std::size_t>(terms[holder].value)];
    if (is_subclass(program, object.of, of) && slot.index() < object.fields.size())
      return constant(object.fields[slot.index()], type);
  }
  return words_.default_value(type);  // the input has no such cell, so any value will do
}

Term Witness::result_of(const semantics::Config& concrete) {
  const semantics::Value& v = concrete.outcome().value;
  if (const auto* n = std::get_if<guard::NumberTerm>(&v)) return words_.terms.literal(*n);
  if (const auto* f = std::get_if<guard::Formula>(&v)) return f->is_true() ? kTrue : kFalse;
  const semantics::Location l = std::get<semantics::Reference>(v).location();
  if (l.is_null()) return kNull;
  const std::string& of = words_.program[concrete.heap[l].of].name;
  return l.is_input() ? words_.terms.input_object(of, l.index())
                      : words_.terms.allocated_object(of, l.index() + 1);
}

bool Witness::runs_as(const semantics::Config& ended, std::optional<Term> result) {
  constexpr std::uint64_t kSpareSteps = 256;
  // A concrete run knows the length of each new array, so it does not test the bound on it.
  const auto note = [&](const semantics::Event& e, std::vector<std::uint32_t>& flow) {
    if (is_decision(e) && (e.kind != semantics::Event::Kind::bounds ||
                           !std::holds_alternative<syntax::NewArray>(words_.program[e.where].node)))
      flow.insert(flow.end(), {e.where.value, e.result ? 1U : 0U, e.target});
    return false;
  };
  std::vector<std::uint32_t> claimed, taken;
  for (const semantics::Event& e : ended.history.events()) note(e, claimed);
  const semantics::Outcome& stated = ended.outcome();
  bool ends_alike = false;
  explore::run_concretely(
      words_.program, input_, 2 * ended.steps + kSpareSteps,
      [&](const semantics::Config& c) {
        const semantics::Outcome& o = c.outcome();
        ends_alike = o.kind == stated.kind && o.of == stated.of &&
                     (result ? result_of(c) == value(*result) : o.where == stated.where);
      },
      [&](const semantics::Event& e) { return note(e, taken); });
  if (stated.kind != semantics::OutcomeKind::cut) return ends_alike && taken == claimed;
  taken.resize(std::min(taken.size(), claimed.size()));
  return taken == claimed;
}

}  // namespace heapsum::certify
