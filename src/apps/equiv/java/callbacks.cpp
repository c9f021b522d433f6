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

bool is_inert_type(const classfile::FieldType& type) {
  return type.kind != classfile::TypeKind::reference ||
         std::ranges::count(kInertClasses, type.class_name) > 0;
}

const classfile::MethodDescriptor& type_of_call(const classfile::ClassFile& c,
                                                const Instruction& call) {
  return call.opcode == Opcode::invokedynamic
             ? *classfile::constant_of<classfile::InvokeDynamic>(c, call).type
             : *called(c, call).type;
}

/// Such a class returns only what it was given or has allocated. It loads no class, and has no registry.
bool is_closed_class(const classfile::FieldType& type) {
  const std::string_view name = type.class_name, package = name.substr(0, name.rfind('/') + 1);
  constexpr auto kEndings =
      std::to_array<std::string_view>({"/Arrays", "/Collections", "/Collection", "List", "Set",
                                       "Map", "Deque", "Queue", "/Pattern"});
  return is_inert_type(type) || package == "java/math/" ||
         (name.starts_with("java/util/") && !name.starts_with("java/util/Enum") &&
          std::ranges::any_of(kEndings,
                              [&](std::string_view ending) { return name.ends_with(ending); }));
}

}  // namespace

bool CallOperands::is_closed_initializer() const {
  const auto is_closed = [&](const Instruction& i) {
    if (i.opcode == Opcode::invokedynamic) return false;
    if (is_call(i.opcode)) {
      const classfile::MethodRef& ref = called(file_, i);
      return is_closed_class(ref.owner.type) ||
             (ref.owner.name == "java/lang/Class" && ref.name == "desiredAssertionStatus");
    }
    if (i.opcode != Opcode::getstatic && i.opcode != Opcode::putstatic) return true;
    // Another class's initializer could fill a collection that this one has published.
    const classfile::FieldRef& ref = field_of(file_, i);
    return is_closed_class(ref.owner.type) ||
           (ref.owner.name == file_.name &&
            std::ranges::any_of(file_.fields, [&](const classfile::Field& f) {
              return f.name == ref.name && (f.flags.is_final() || i.opcode == Opcode::putstatic);
            }));
  };
  return method_.name == "<clinit>" && std::ranges::all_of(method_.code->instructions, is_closed);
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
