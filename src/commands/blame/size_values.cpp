// SPDX-License-Identifier: Apache-2.0
#include "size_values.hpp"

#include <algorithm>
#include <optional>

#include <heapsum/classfile/bytecode.hpp>

namespace heapsum::blame {

namespace {

using analysis::ValueOrigin;
using classfile::Instruction;
using classfile::Opcode;

std::optional<std::int64_t> integer_constant(const classfile::ClassFile& c, const ValueOrigin& o) {
  if (o.producer == nullptr || o.is_scaled) return {};
  const Instruction& i = *o.producer;
  if (is_within(i.opcode, Opcode::iconst_m1, Opcode::iconst_5) || i.opcode == Opcode::bipush ||
      i.opcode == Opcode::sipush)
    return std::get<classfile::Immediate>(i.operand).value;
  if (family(i.opcode) != Opcode::ldc) return {};
  const auto* number = std::get_if<classfile::IntegerConstant>(
      &c.pool[std::get<classfile::PoolOperand>(i.operand).constant]);
  return number == nullptr ? std::nullopt : std::optional<std::int64_t>(number->value);
}

std::string_view field_read_by(const classfile::ClassFile& c, const ValueOrigin& o) {
  const bool is_read = o.producer != nullptr && (o.producer->opcode == Opcode::getfield ||
                                                 o.producer->opcode == Opcode::getstatic);
  return is_read ? field_of(c, *o.producer).name : "";
}

/// The test holds for an instruction of the class, which it gets with the flow of its method.
bool has_instruction(const classfile::ClassFile& c, const auto& test) {
  return std::ranges::any_of(c.methods, [&](const classfile::Method& m) {
    if (!m.code) return false;
    const analysis::DataFlow flow(c, m);
    return std::ranges::any_of(m.code->instructions,
                               [&](const Instruction& i) { return test(*m.code, flow, i); });
  });
}

/// The class allocates an array of a length that passes the test.
bool allocates(const classfile::ClassFile& c, const auto& is_length) {
  return has_instruction(c, [&](const auto&, const analysis::DataFlow& flow, const Instruction& i) {
    return std::ranges::any_of(flow.sizes(i), is_length);
  });
}

/// The class counts with the field, or stores a length in it: one that it reads, or one that the same method allocates.
bool stores_size_in(const classfile::ClassFile& c, std::string_view field) {
  return has_instruction(
      c, [&](const classfile::Code& code, const analysis::DataFlow& flow, const Instruction& i) {
        if ((i.opcode != Opcode::putfield && i.opcode != Opcode::putstatic) ||
            field_of(c, i).name != field)
          return false;
        const ValueOrigin stored = flow.operand(i, 0);
        if (stored.parameter)
          return std::ranges::any_of(code.instructions, [&](const Instruction& other) {
            return std::ranges::any_of(
                flow.sizes(other), [&](const ValueOrigin& o) { return o.from[*stored.parameter]; });
          });
        return !integer_constant(c, stored);
      });
}

}  // namespace

bool may_be_size(const classfile::ClassFile& c, const ValueOrigin& value, IndexLimit limit) {
  if (const auto number = integer_constant(c, value))
    return allocates(c, [&](const ValueOrigin& o) {
      const auto length = integer_constant(c, o);
      return length == number || (limit == IndexLimit::inclusive && length == *number + 1);
    });
  const std::string_view field = field_read_by(c, value);
  if (field.empty() || field_of(c, *value.producer).owner.name != c.name) return true;
  return stores_size_in(c, field) ||
         allocates(c, [&](const ValueOrigin& o) { return field_read_by(c, o) == field; });
}

}  // namespace heapsum::blame
