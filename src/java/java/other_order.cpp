// SPDX-License-Identifier: Apache-2.0
#include <heapsum/java/other_order.hpp>

#include <algorithm>
#include <optional>

#include <heapsum/lower/order_input.hpp>
#include <heapsum/semantics/deferred.hpp>

namespace heapsum::java {

namespace {

std::optional<std::size_t> order_slot(const syntax::Program& program) {
  if (!program.statics) return {};
  const auto& fields = program[*program.statics].fields;
  for (std::size_t f = 0; f < fields.size(); ++f)
    if (fields[f].name == lower::kOrderInput) return f;
  return {};
}

std::size_t statics_object(const syntax::Program& program) { return program.has_this() ? 1 : 0; }

}  // namespace

bool has_other_order(const syntax::Program& program, const semantics::InputHeap& input) {
  const auto slot = order_slot(program);
  if (!slot) return false;
  const auto& fields = input.objects[statics_object(program)].fields;
  return *slot < fields.size() && fields[*slot] == semantics::InputValue(true);
}

bool has_other_order(const syntax::Program& program, const semantics::Config& state) {
  const auto slot = order_slot(program);
  if (!slot) return false;
  if (state.is_deferred())
    return semantics::deferred::has_tested(state, [&](const guard::Symbol& read) {
      const guard::Access* field = read.place.access;
      return field != nullptr && syntax::ClassId(field->owner) == program.statics &&
             field->slot == slot;
    });
  const auto& fields = state.heap[semantics::Location::input(statics_object(program))].fields;
  if (*slot >= fields.size()) return false;
  const auto* is_other = std::get_if<guard::Formula>(&fields[*slot]);
  const auto chose_it = [&](const semantics::Event& e) { return e.added == *is_other; };
  return is_other != nullptr && std::ranges::any_of(state.history.events(), chose_it);
}

bool has_open_order(const syntax::Program& program) { return order_slot(program).has_value(); }

void keep_real_order(syntax::Program& program) {
  const auto slot = order_slot(program);
  for (syntax::Expr& e : program.exprs)
    if (const auto* read = std::get_if<syntax::ReadField>(&e.node);
        read != nullptr && read->of_class && slot == read->slot.index())
      e.node = syntax::Boolean{false};
}

}  // namespace heapsum::java
