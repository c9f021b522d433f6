// SPDX-License-Identifier: Apache-2.0
#include "summaries/dimensions.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/syntax/children.hpp>
#include <heapsum/syntax/reach.hpp>

namespace heapsum::unfold::trees {

Slot slot_of(syntax::MethodId m, syntax::LocalSlot local) {
  return fmt::format("{} {}", m.index(), local.index());
}
Slot slot_of_field(const syntax::FieldOf& f) {
  return fmt::format(".{} {}", f.first.index(), f.second.index());
}
Slot slot_of_result(syntax::MethodId m) { return fmt::format("{}", m.index()); }

Slot slot_of_result(const Recursion& recursion, std::size_t number) {
  if (!recursion.loop) return slot_of_result(recursion.method);
  return number == 0 ? Slot() : slot_of(recursion.method, recursion.loop->outputs[number - 1].slot);
}

Dimensions::Dimensions(const Subject& subject) : subject_(subject) {
  std::set<syntax::MethodId> all = subject.of_invariant.methods;
  all.insert(subject.code.methods.begin(), subject.code.methods.end());
  all.insert(subject.method);
  for (const syntax::MethodId m : all)
    if (!subject.program[m].is_library)
      joined(slot_of_result(m), source_of(subject.program[m].body, m));
}

Slot Dimensions::of(const Slot& slot) const {
  Slot top = slot;
  for (auto at = parents_.find(top); at != parents_.end(); at = parents_.find(top))
    top = at->second;
  return top;
}

bool Dimensions::is_computed(const Slot& slot) const {
  return std::ranges::any_of(computed_, [&](const Slot& one) { return of(one) == of(slot); });
}

Slot Dimensions::joined(const Slot& a, const Slot& b) {
  if (a.empty() || b.empty()) return a.empty() ? b : a;
  if (const Slot x = of(a), y = of(b); x != y) parents_[x] = y;
  return a;
}

/// A library relates all its operands. Its result is like them, unless it compares two objects.
Slot Dimensions::source_of_call(const syntax::Invoke& call, const std::vector<Slot>& operands) {
  const syntax::Program& program = subject_.program;
  const syntax::Method& target = program[call.target];
  if (target.is_library) {
    Slot all;
    for (const Slot& operand : operands) all = joined(all, operand);
    const bool compares = target.result.resolved.is_number() && !call.arguments.empty() &&
                          program[call.arguments[0]].type.is_reference();
    return compares ? Slot() : all;
  }
  const std::size_t first = operands.size() - call.arguments.size();
  for (const syntax::MethodId m : syntax::targets_of(program, call))
    for (std::size_t i = 0; i < call.arguments.size(); ++i)
      joined(slot_of(m, syntax::LocalSlot(i + 1)), operands[first + i]);
  return slot_of_result(call.target);
}

Slot Dimensions::source_of(syntax::ExprId e, syntax::MethodId in) {
  using namespace syntax;
  const Program& program = subject_.program;
  const Node& node = program[e].node;
  if (subject_.task.plan.roles.initializations.contains(e) || std::holds_alternative<Throw>(node))
    return {};
  std::vector<Slot> parts;
  for (const ExprId part : children(node)) parts.push_back(source_of(part, in));
  const Type type = program[e].type;
  Slot source = parts.empty() ? Slot() : parts.back();
  if (const auto* variable = std::get_if<syntax::Variable>(&node))
    source = slot_of(in, variable->slot);
  if (const auto* read = std::get_if<ReadField>(&node))
    source = slot_of_field(field_of(program, *read));
  if (const auto* write = std::get_if<WriteField>(&node))
    joined(slot_of_field(field_of(program, *write)), source);
  if (const auto* assign = std::get_if<Assign>(&node)) joined(slot_of(in, assign->slot), source);
  if (const auto* let = std::get_if<Let>(&node)) joined(slot_of(in, let->slot), parts[0]);
  if (const auto* call = std::get_if<Invoke>(&node)) source = source_of_call(*call, parts);
  if (std::holds_alternative<Compare>(node) || std::holds_alternative<Equal>(node))
    joined(parts[0], parts[1]);
  if (std::holds_alternative<Arithmetic>(node))
    source = computed_.emplace_back(joined(parts[0], parts[1]));
  if (!type.is_number() && (type.kind != Type::Kind::object || subject_.is_node(type))) return {};
  if (std::holds_alternative<If>(node)) source = joined(parts[1], parts[2]);
  if (std::holds_alternative<Blocks>(node))
    for (const Slot& part : parts) source = joined(source, part);
  return source;
}

}  // namespace heapsum::unfold::trees
