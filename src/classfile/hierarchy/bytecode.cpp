// SPDX-License-Identifier: Apache-2.0
#include <heapsum/classfile/bytecode.hpp>

#include <algorithm>

#include <heapsum/base/check.hpp>

namespace heapsum::classfile {

namespace {

/// The instruction may store, call or throw.
bool has_effect(const ClassFile& c, const Instruction& i) {
  if (i.opcode == Opcode::putstatic) return field_of(c, i).name != kAssertionsOff;
  if (i.opcode == Opcode::invokevirtual) return called(c, i).name != "desiredAssertionStatus";
  return is_within(i.opcode, Opcode::invokespecial, Opcode::invokedynamic) ||
         is_within(i.opcode, Opcode::iastore, Opcode::sastore) ||
         is_within(i.opcode, Opcode::idiv, Opcode::lrem) || i.opcode == Opcode::getstatic ||
         i.opcode == Opcode::putfield || i.opcode == Opcode::athrow;
}

}  // namespace

std::vector<Pc> targets(const Instruction& i) {
  if (const auto* branch = std::get_if<Branch>(&i.operand)) return {branch->target};
  std::vector<Pc> all;
  if (const auto* s = std::get_if<Switch>(&i.operand)) {
    for (const auto& one : s->cases) all.push_back(one.target);
    all.push_back(s->otherwise);
  }
  return all;
}

bool goes_on(const Instruction& i) {
  return !ends_a_path(i.opcode) && family(i.opcode) != Opcode::jsr;
}

bool has_initialiser(const ClassFile& c) {
  for (const Method& m : c.methods)
    if (m.name == "<clinit>" && m.code)
      return std::ranges::any_of(m.code->instructions,
                                 [&](const auto& i) { return has_effect(c, i); });
  return false;
}

bool is_visibility_bridge(const ClassFile& c, const Method& m) {
  return m.flags.is_bridge() && m.code &&
         std::ranges::any_of(m.code->instructions, [&](const Instruction& i) {
           return i.opcode == Opcode::invokespecial && called(c, i).name == m.name &&
                  called(c, i).descriptor == m.descriptor;
         });
}

std::string name_of(const FieldType& type) {
  if (!type.is_array()) return std::string(type.class_name);
  constexpr std::string_view kLetters = "ZCFDBSIJL";  // by TypeKind
  std::string name(type.dimensions, '[');
  name += kLetters[static_cast<std::size_t>(type.kind)];
  if (type.kind == TypeKind::reference) name += std::string(type.class_name) + ";";
  return name;
}

FieldType element_of(const std::string& array) {
  const auto element = parse_field_descriptor(std::string_view(array).substr(1));
  HS_CHECK(element.has_value());
  return *element;
}

std::string top_level(const std::string& name) {
  return name.substr(0, name.find('$', name.rfind('/') + 1));
}

}  // namespace heapsum::classfile
