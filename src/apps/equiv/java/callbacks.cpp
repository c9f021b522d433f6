// SPDX-License-Identifier: Apache-2.0
#include "callbacks.hpp"

#include <algorithm>
#include <array>

#include <heapsum/classfile/bytecode.hpp>

namespace heapsum::equiv {

namespace {

using classfile::Instruction;
using classfile::Opcode;

/// These classes are final, and their objects refer to no object that a caller has chosen.
constexpr auto kInertClasses = std::to_array<std::string_view>(
    {"java/lang/String", "java/lang/StringBuilder", "java/lang/StringBuffer", "java/lang/Boolean",
     "java/lang/Character", "java/lang/Byte", "java/lang/Short", "java/lang/Integer",
     "java/lang/Long", "java/lang/Float", "java/lang/Double"});

const classfile::MethodDescriptor& type_of_call(const classfile::ClassFile& c,
                                                const Instruction& call) {
  return call.opcode == Opcode::invokedynamic
             ? *classfile::constant_of<classfile::InvokeDynamic>(c, call).type
             : *called(c, call).type;
}

}  // namespace

bool is_inert_type(const classfile::FieldType& type) {
  return type.kind != classfile::TypeKind::reference ||
         std::ranges::count(kInertClasses, type.class_name) > 0;
}

bool CallOperands::is_inert_concatenation(const Instruction& site) {
  const classfile::MethodRef* linker =
      bootstrap_of(file_, classfile::constant_of<classfile::InvokeDynamic>(file_, site));
  return linker != nullptr && linker->owner.name == "java/lang/invoke/StringConcatFactory" &&
         are_inert(site);
}

bool CallOperands::has_inert_key(const Instruction& call) {
  const classfile::MethodDescriptor& type = type_of_call(file_, call);
  return !type.parameters.empty() && is_inert(operand(call, type.parameter_slots() - 1));
}

bool CallOperands::are_inert(const Instruction& call) {
  const classfile::MethodDescriptor& type = type_of_call(file_, call);
  std::size_t depth = type.parameter_slots();
  if (call.opcode != Opcode::invokestatic && call.opcode != Opcode::invokedynamic &&
      !is_inert_type(called(file_, call).owner.type)) {
    // The object of `new` is one of the JDK. That of `super(...)` is the program's.
    const programs::ValueOrigin receiver = operand(call, depth);
    const bool is_new = called(file_, call).name == "<init>" && receiver.producer != nullptr &&
                        receiver.producer->opcode == Opcode::new_;
    if (!is_new && !is_inert(receiver)) return false;
  }
  for (const classfile::FieldType& parameter : type.parameters) {
    depth -= parameter.slots();
    if (!is_inert_type(parameter) && !is_inert(operand(call, depth)) &&
        (depth > 0 || !has_inert_varargs(call)))
      return false;
  }
  return true;
}

programs::ValueOrigin CallOperands::operand(const Instruction& i, std::size_t depth) {
  if (!flow_) flow_.emplace(file_, method_);
  return flow_->operand(i, depth);
}

bool CallOperands::is_inert(const programs::ValueOrigin& value) const {
  if (value.parameter) return is_inert_type(method_.type->parameters[*value.parameter]);
  if (value.producer == nullptr) return false;
  const Instruction& i = *value.producer;
  if (i.opcode == Opcode::getfield || i.opcode == Opcode::getstatic)
    return is_inert_type(field_of(file_, i).type);
  if (is_call(i.opcode) || i.opcode == Opcode::invokedynamic) {
    const auto& result = type_of_call(file_, i).returns;
    return result && is_inert_type(*result);
  }
  if (i.opcode == Opcode::ldc || i.opcode == Opcode::ldc_w)
    return std::holds_alternative<classfile::StringConstant>(
        file_.pool[std::get<classfile::PoolOperand>(i.operand).constant]);
  return i.opcode == Opcode::aconst_null;
}

/// The last argument is an array that is allocated and filled just before the call, so no other code can store into it.
bool CallOperands::has_inert_varargs(const Instruction& call) {
  const Instruction* array = operand(call, 0).producer;
  if (array == nullptr || array->opcode != Opcode::anewarray || array > &call) return false;
  for (const Instruction* i = array + 1; i != &call; ++i) {
    if (family(i->opcode) == Opcode::astore || i->opcode == Opcode::putfield ||
        i->opcode == Opcode::putstatic)
      return false;
    if (i->opcode == Opcode::aastore && !is_inert(operand(*i, 0))) return false;
  }
  return array + 1 == &call || (&call - 1)->opcode == Opcode::aastore;
}

}  // namespace heapsum::equiv
