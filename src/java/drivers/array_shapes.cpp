// SPDX-License-Identifier: Apache-2.0
#include "array_shapes.hpp"

#include <algorithm>

#include <heapsum/analysis/calls.hpp>
#include <heapsum/classfile/bytecode.hpp>

namespace heapsum::drivers {

using classfile::Instruction;
using classfile::Opcode;

namespace {

bool starts_as_small_constant(const analysis::ValueOrigin& o) {
  return o.producer != nullptr && is_within(o.producer->opcode, Opcode::iconst_0, Opcode::iconst_5);
}

void add_access(const analysis::ValueOrigin& array, const analysis::ValueOrigin& index,
                std::size_t n, ArrayShape& shape) {
  // A number is a length only if a counter runs up to it.
  if (array.parameter == n)
    shape.limits |= starts_as_small_constant(index) ? index.from : index.from & ~index.summands;
  if (!array.element_of[n]) return;
  shape.is_square |= index.from[n];
  if (starts_as_small_constant(index) && !index.is_scaled)
    shape.width =
        std::max<std::size_t>(shape.width, offset(Opcode::iconst_0, index.producer->opcode) + 1);
}

bool compares_two(const classfile::ClassFile& c, const Instruction& i) {
  if (classfile::is_call(i.opcode))
    return called(c, i).name == "equals" || called(c, i).name == "compareTo";
  return is_within(i.opcode, Opcode::lcmp, Opcode::dcmpg) ||
         is_within(i.opcode, Opcode::if_icmpeq, Opcode::if_acmpne);
}

/// `n` is the parameter of the shape. The operands are an array and its index, or the values that are compared.
void add_operation(Opcode op,
                   const std::pair<analysis::ValueOrigin, analysis::ValueOrigin>& operands,
                   std::size_t n, ArrayShape& shape) {
  const auto& [first, second] = operands;
  if (analysis::is_element_access(op)) {
    add_access(first, second, n, shape);
  } else if (op == Opcode::arraylength) {
    shape.is_measured |= first.parameter == n;
    shape.has_measured_row |= first.element_of[n];
  } else {
    shape.is_compared |= first.element_of.any() && second.element_of.any() &&
                         first.element_of[n] != second.element_of[n];
  }
}

}  // namespace

const std::vector<ArrayShape>& ArrayShapes::of(const classfile::ClassFile& c,
                                               const classfile::Method& m, unsigned calls) {
  const auto [at, is_new] = known_.try_emplace({&m, calls}, m.type->parameters.size());
  std::vector<ArrayShape>& shapes = at->second;
  if (!is_new || !m.code || shapes.size() > analysis::Parameters().size() ||
      std::ranges::none_of(m.type->parameters, &classfile::FieldType::is_array))
    return shapes;
  const analysis::DataFlow flow(c, m);
  for (const Instruction& i : m.code->instructions) {
    if (classfile::is_call(i.opcode) && calls > 0)
      add_call(called(c, i), flow.arguments(i), calls - 1, shapes);
    const bool is_access = analysis::is_element_access(i.opcode);
    if (!is_access && i.opcode != Opcode::arraylength && !compares_two(c, i)) continue;
    const std::size_t depth = stack_effect(c, i).takes - 1;
    const std::pair operands(flow.operand(i, depth), flow.operand(i, is_access ? depth - 1 : 0));
    for (std::size_t n = 0; n < shapes.size(); ++n) add_operation(i.opcode, operands, n, shapes[n]);
  }
  return shapes;
}

void ArrayShapes::add_call(const classfile::MethodRef& callee,
                           const std::vector<analysis::ValueOrigin>& arguments, unsigned calls,
                           std::vector<ArrayShape>& shapes) {
  for (std::size_t n = 0; n < arguments.size(); ++n) {
    const analysis::ValueOrigin& array = arguments[n];
    if (!callee.type->parameters[n].is_array() || array.containers().none()) continue;
    const auto place = api_.calls().typical_body(callee);
    if (!place || place->method->descriptor != callee.descriptor) return;
    const ArrayShape inner = of(*place->owner->file, *place->method, calls)[n];
    for (std::size_t own = 0; own < shapes.size(); ++own)
      shapes[own].has_measured_row |= array.element_of[own] && inner.is_measured;
    if (!array.parameter) continue;
    ArrayShape& shape = shapes[*array.parameter];
    shape.is_measured |= inner.is_measured;
    shape.has_measured_row |= inner.has_measured_row;
    shape.is_compared |= inner.is_compared;
    shape.is_square |= inner.is_square;
    shape.width = std::max(shape.width, inner.width);
    for (std::size_t other = 0; other < arguments.size(); ++other)
      if ((inner.limits >> other)[0]) shape.limits |= arguments[other].from;
  }
}

}  // namespace heapsum::drivers
