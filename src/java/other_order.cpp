// SPDX-License-Identifier: Apache-2.0
#include <heapsum/java/other_order.hpp>

#include <optional>

namespace heapsum::java {

namespace {

constexpr std::string_view kOrderInput = "HeapsumOrder.other-order";

std::optional<std::size_t> static_slot(const syntax::Program& program, std::string_view name) {
  if (!program.statics) return {};
  const auto& fields = program[*program.statics].fields;
  for (std::size_t f = 0; f < fields.size(); ++f)
    if (fields[f].name == name) return f;
  return {};
}

std::size_t statics_object(const syntax::Program& program) { return program.has_this() ? 1 : 0; }

}  // namespace

bool has_other_order(const syntax::Program& program, const semantics::InputHeap& input) {
  const auto slot = static_slot(program, kOrderInput);
  if (!slot) return false;
  const auto& fields = input.objects[statics_object(program)].fields;
  return *slot < fields.size() && fields[*slot] == semantics::InputValue(true);
}

bool has_other_order(const syntax::Program& program, const semantics::Config& state) {
  const auto slot = static_slot(program, "HeapsumOrder.isOther!");
  if (!slot) return false;
  const auto& fields = state.heap[semantics::Location::input(statics_object(program))].fields;
  if (*slot >= fields.size()) return false;
  const auto* is_other = std::get_if<guard::Formula>(&fields[*slot]);
  return is_other != nullptr && is_other->is_true();
}

bool has_open_order(const syntax::Program& program) {
  return static_slot(program, kOrderInput).has_value();
}

void keep_real_order(syntax::Program& program) {
  const auto slot = static_slot(program, kOrderInput);
  for (syntax::Expr& e : program.exprs)
    if (const auto* read = std::get_if<syntax::ReadField>(&e.node);
        read != nullptr && read->of_class && slot == read->slot.index())
      e.node = syntax::Boolean{false};
}

}  // namespace heapsum::java
