// SPDX-License-Identifier: Apache-2.0
#include "widening.hpp"

#include <algorithm>

namespace heapsum::analysis {
namespace {

using classfile::GenericType;
using classfile::Opcode;

/// Returns the declared classes of an operand, without dimensions. An array's element has that of the array.
std::set<std::string_view> classes_of(Code& code, const Point& at, std::size_t word) {
  std::set<std::string_view> all;
  std::set<Def> seen;
  const std::set<Def>& defs = code.operands(at)[word].defs;
  for (std::vector<Def> waiting(defs.begin(), defs.end()); !waiting.empty();) {
    const Def def = waiting.back();
    waiting.pop_back();
    if (def == kUnknownDef || !seen.insert(def).second) continue;
    if (const auto type = type_of(at.in, def)) {
      all.insert(type->class_name);
    } else if (const Point source = at.def(def); source.op() == Opcode::aaload) {
      std::ranges::copy(code.operands(source)[0].defs, std::back_inserter(waiting));
    } else if (source.op() == Opcode::anewarray) {
      all.insert(
          classfile::constant_of<classfile::ClassConstant>(source.file(), source.instruction())
              .type.class_name);
    }
  }
  return all;
}

/// Returns the classes under which the instruction hands on an operand. It has none if it only looks at it.
std::set<std::string_view> destinations(Code& code, const Point& at, std::size_t word) {
  const Opcode op = at.op();
  if (op == Opcode::putstatic || (op == Opcode::putfield && word == 1))
    return {at.field().type.class_name};
  if (op == Opcode::areturn) return {at.in.method->type->returns.value().class_name};
  if (op == Opcode::athrow) return {classfile::kObject};
  if (op == Opcode::aastore && word == 2) {
    const std::set<std::string_view> arrays = classes_of(code, at, 0);
    return arrays.empty() ? std::set<std::string_view>{classfile::kObject} : arrays;
  }
  if (!is_call(op) && op != Opcode::invokedynamic) return {};
  const bool has_receiver = is_call(op) && op != Opcode::invokestatic;
  if (has_receiver && word == 0 &&
      (at.called().owner.name == classfile::kObject ||
       at.called().owner.name == "java/lang/Record"))
    return {};
  return {at.operand_types()[word].class_name};
}

}  // namespace

std::set<std::string_view> widened_classes(Code& code) {
  std::set<std::string_view> all;
  const auto is_hidden = [&](std::string_view name) {
    return code.is_own(name) && !code.is_nameable(code.hierarchy().find(std::string(name)));
  };
  for (const MethodPlace& m : code.methods()) {
    // A method whose flow is unknown may do anything with the classes that it can name.
    if (!code.flow(m).is_understood())
      for (const Klass* k : code.classes()) all.insert(k->name);
    else
      for (const Point& at : points_of(m))
        for (std::size_t word = 0; word < code.operands(at).size(); ++word)
          if (!std::ranges::all_of(destinations(code, at, word), is_hidden))
            all.merge(classes_of(code, at, word));
  }
  // The result of a function has the type that its interface declares.
  for (const Function* function : code.functions())
    if (function->target->name == "<init>")
      all.insert(function->target->owner.name);
    else if (const auto& result = function->target->type->returns)
      all.insert(result->class_name);
  return all;
}

void OutgoingTypes::add(const classfile::Field& field) {
  if (const auto type = classfile::Signatures(field.signature.value_or(field.descriptor)).whole())
    add_whole(*type);
}

void OutgoingTypes::add_called(const classfile::Method& method) {
  const std::string_view signature = method.signature.value_or(method.descriptor);
  // `? super X` takes an X. Signatures drops that bound.
  for (std::size_t at = 0; (at = signature.find("-L", at)) != std::string_view::npos;)
    if (const auto bound = classfile::Signatures(signature.substr(++at)).next()) add_whole(*bound);
  classfile::Signatures text(signature);
  text.variables();
  text.skip('(');
  while (const auto parameter = text.next()) {
    if (parameter->arguments.empty()) add_contents(*parameter);
    // Other wildcards do not let the method choose the class of what it puts in.
    for (const GenericType& argument : parameter->arguments)
      if (!argument.is_open && !argument.is_bound) add_whole(argument);
  }
  text.skip(')');
  if (const auto result = text.next()) add_whole(*result);
}

void OutgoingTypes::add_implemented(const classfile::Method& method) {
  classfile::Signatures text(method.signature.value_or(method.descriptor));
  text.variables();
  text.skip('(');
  while (const auto parameter = text.next()) add_whole(*parameter);
}

bool OutgoingTypes::admits(const Klass& k) const {
  return std::ranges::any_of(hierarchy_.above_of(k.name),
                             [&](const Klass* above) { return names_.contains(above->name); });
}

/// The caller chooses the class of a type variable, so it is no hidden one. But toArray fills an array with any class.
void OutgoingTypes::add_whole(const GenericType& type) {
  if (type.is_variable && type.dimensions > 0) names_.emplace(classfile::kObject);
  if (type.is_variable || type.name == "java/lang/Class") return;
  names_.insert(type.is_open ? std::string(classfile::kObject) : type.name);
  add_contents(type);
}

void OutgoingTypes::add_contents(const GenericType& type) {
  if (type.is_variable || type.is_open || type.name == "java/lang/Class") return;
  if (type.dimensions > 0) names_.insert(type.name);
  for (const GenericType& argument : type.arguments) add_whole(argument);
  const classfile::ClassFile* c = hierarchy_.find(type.name).file;
  const bool is_raw =
      type.arguments.empty() && c != nullptr && c->signature.value_or("").starts_with('<');
  if (is_raw) names_.emplace(classfile::kObject);
}

}  // namespace heapsum::analysis
