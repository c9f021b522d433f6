// SPDX-License-Identifier: Apache-2.0
#include "parameter_use.hpp"

#include <algorithm>

#include <heapsum/analysis/calls.hpp>
#include <heapsum/analysis/data_flow.hpp>
#include <heapsum/classfile/bytecode.hpp>

namespace heapsum::drivers {

using classfile::Instruction;
using classfile::Opcode;

namespace {

constexpr std::size_t kAmpleLength = 64, kLongestFilled = 4096;

/// Returns the length that the instruction needs if it writes to its first operand, at a position that no argument decides.
/// Otherwise it returns 0.
std::size_t length_written(const classfile::ClassFile& c, const Instruction& i,
                           const analysis::DataFlow& flow) {
  if (i.opcode == Opcode::invokevirtual)
    return called(c, i).owner.name.starts_with("java/nio/") && called(c, i).name.starts_with("put")
               ? kAmpleLength
               : 0;
  if (!is_within(i.opcode, Opcode::iastore, Opcode::sastore)) return 0;
  const analysis::ValueOrigin index = flow.operand(i, stack_effect(c, i).takes - 2);
  if (index.from.any()) return 0;
  const auto* constant = index.producer == nullptr || index.is_scaled
                             ? nullptr
                             : std::get_if<classfile::Immediate>(&index.producer->operand);
  return constant == nullptr
             ? kAmpleLength
             : std::min(static_cast<std::size_t>(constant->value) + 1, kLongestFilled);
}

ParameterUse use_within(Api& api, const classfile::ClassFile& c, const classfile::Method& m,
                        std::size_t parameter, unsigned calls);

/// Returns the length that the called method fills of its argument at this depth of the stack, or 0.
std::size_t length_filled_by(Api& api, const classfile::MethodRef& callee, std::size_t depth,
                             unsigned calls) {
  if (calls == 0 || callee.owner.type.is_array() || classfile::is_of_the_runtime(callee.owner.name))
    return 0;
  const auto place = api.calls().typical_body(callee);
  std::size_t below = callee.type->parameter_slots();
  for (std::size_t n = 0; place && n < callee.type->parameters.size(); ++n)
    if (below -= callee.type->parameters[n].slots(); below == depth)
      return use_within(api, *place->owner->file, *place->method, n, calls - 1).filled;
  return 0;
}

/// It follows the parameter through so many calls.
ParameterUse use_within(Api& api, const classfile::ClassFile& c, const classfile::Method& m,
                        std::size_t parameter, unsigned calls) {
  ParameterUse use;
  if (!m.code || parameter >= analysis::Parameters().size()) return use;
  const analysis::DataFlow flow(c, m);
  bool is_read = false;
  for (const Instruction& i : m.code->instructions) {
    if (i.opcode == Opcode::checkcast || i.opcode == Opcode:: instanceof) {
      const ValueType type =
          erased_type(classfile::constant_of<classfile::ClassConstant>(c, i).type);
      if (flow.operand(i, 0).parameter == parameter)
        (i.opcode == Opcode::checkcast ? use.casts : use.tests).push_back(type);
      else if (flow.operand(i, 0).element_of[parameter])
        use.element_casts.push_back(type);
    }
    if (!analysis::is_element_access(i.opcode) && !is_call(i.opcode) &&
        i.opcode != Opcode::arraylength)
      continue;
    for (std::size_t depth = 0, words = stack_effect(c, i).takes; depth < words; ++depth) {
      if (flow.operand(i, depth).parameter != parameter) continue;
      std::size_t length = depth + 1 == words ? length_written(c, i, flow) : 0;
      if (length == 0 && is_call(i.opcode))
        length = length_filled_by(api, called(c, i), depth, calls);
      use.filled = std::max(use.filled, length);
      is_read |= length == 0;
    }
  }
  if (is_read) use.filled = 0;
  return use;
}

bool compares_objects(const classfile::ClassFile& c, const Instruction& i) {
  if (!is_call(i.opcode)) return is_within(i.opcode, Opcode::if_acmpeq, Opcode::if_acmpne);
  return (called(c, i).name == "equals" || called(c, i).name == "compareTo") &&
         stack_effect(c, i).takes == 2;
}

}  // namespace

ParameterUse use_of(Api& api, const classfile::ClassFile& c, const classfile::Method& m,
                    std::size_t parameter) {
  constexpr unsigned kDeepestCall = 3;
  return use_within(api, c, m, parameter, kDeepestCall);
}

std::vector<const classfile::FieldRef*> compared_constants(const classfile::ClassFile& c) {
  std::vector<const classfile::FieldRef*> all;
  for (const classfile::Method& m : c.methods) {
    if (!m.code) continue;
    std::optional<analysis::DataFlow> flow;
    for (const Instruction& i : m.code->instructions) {
      if (!compares_objects(c, i)) continue;
      if (!flow) flow.emplace(c, m);
      for (const Instruction* read : {flow->operand(i, 0).producer, flow->operand(i, 1).producer})
        if (read != nullptr && read->opcode == Opcode::getstatic &&
            std::ranges::count(all, &field_of(c, *read)) == 0)
          all.push_back(&field_of(c, *read));
    }
  }
  return all;
}

}  // namespace heapsum::drivers
