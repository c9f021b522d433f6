// SPDX-License-Identifier: Apache-2.0
#include <heapsum/classfile/bytecode.hpp>

#include <algorithm>

#include <heapsum/base/check.hpp>

#include "verify/effects.hpp"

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

std::size_t words_in(std::string_view letters) {
  const auto is_wide = [](char letter) { return letter == 'l' || letter == 'd'; };
  return letters.size() + static_cast<std::size_t>(std::ranges::count_if(letters, is_wide));
}

StackEffect effect_of_call(const MethodDescriptor& type, std::size_t receivers) {
  return {type.parameter_slots() + receivers, type.returns ? type.returns->slots() : 0};
}

}  // namespace

const MethodRef* bootstrap_of(const ClassFile& file, const InvokeDynamic& site) {
  const auto& handle =
      file.pool.get<MethodHandle>(file.bootstrap_methods[site.bootstrap_method].method);
  return std::get_if<MethodRef>(&file.pool[handle.reference]);
}

StackEffect stack_effect(const ClassFile& file, const Instruction& i) {
  const Opcode op = family(i.opcode);
  if (const Effect* fixed = effect_of(op)) return {words_in(fixed->takes), words_in(fixed->puts)};
  if (const ElementAccess* access = element_access(op)) {
    const std::size_t width = words_in({&access->letter, 1});
    return op == access->reads ? StackEffect{2, width} : StackEffect{2 + width, 0};
  }
  if (is_call(op)) return effect_of_call(*called(file, i).type, op == Opcode::invokestatic ? 0 : 1);
  switch (op) {
    case Opcode::aconst_null:
    case Opcode::ldc:
    case Opcode::new_: return {0, 1};
    case Opcode::ldc2_w: return {0, 2};
    case Opcode::lreturn:
    case Opcode::dreturn: return {2, 0};
    case Opcode::return_: return {0, 0};
    case Opcode::getstatic: return {0, field_of(file, i).type.slots()};
    case Opcode::putstatic: return {field_of(file, i).type.slots(), 0};
    case Opcode::getfield: return {1, field_of(file, i).type.slots()};
    case Opcode::putfield: return {1 + field_of(file, i).type.slots(), 0};
    case Opcode::invokedynamic: return effect_of_call(*constant_of<InvokeDynamic>(file, i).type, 0);
    case Opcode::multianewarray: return {std::get<MultiNewArray>(i.operand).dimensions, 1};
    case Opcode::newarray:
    case Opcode::anewarray:
    case Opcode::arraylength:
    case Opcode:: instanceof: return {1, 1};
    default: return {1, 0};
  }
}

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

bool is_nameable_outside(const ClassFile& c) {
  return std::ranges::all_of(c.inner_classes, [&](const InnerClass& nested) {
    const bool is_around =
        c.name == nested.inner || c.name.starts_with(std::string(nested.inner) + "$");
    return !is_around || (nested.outer && nested.name && !nested.flags.is_private());
  });
}

std::string descriptor_of(const FieldType& type) {
  constexpr std::string_view kLetters = "ZCFDBSIJL";  // by TypeKind
  std::string text(type.dimensions, '[');
  text += kLetters[static_cast<std::size_t>(type.kind)];
  if (type.kind == TypeKind::reference) text += std::string(type.class_name) + ";";
  return text;
}

std::string name_of(const FieldType& type) {
  return type.is_array() ? descriptor_of(type) : std::string(type.class_name);
}

FieldType element_of(const std::string& array) {
  const auto element = parse_field_descriptor(std::string_view(array).substr(1));
  HS_CHECK(element.has_value());
  return *element;
}

std::string simple_name(const std::string& name) {
  return name.substr(name.find_last_of("/$") + 1);
}

std::string top_level(const std::string& name) {
  return name.substr(0, name.find('$', name.rfind('/') + 1));
}

}  // namespace heapsum::classfile
