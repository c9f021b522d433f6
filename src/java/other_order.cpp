// SPDX-License-Identifier: Apache-2.0
#include <heapsum/java/other_order.hpp>

#include <optional>

namespace heapsum::java {

namespace {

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
  const auto slot = static_slot(program, "HeapsumOrder.other-order");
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

}  // namespace heapsum::java
