// SPDX-License-Identifier: Apache-2.0
#include "widening.hpp"

#include <algorithm>

namespace heapsum::analysis {
namespace {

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

}  // namespace heapsum::analysis
