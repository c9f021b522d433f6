// SPDX-License-Identifier: Apache-2.0
// Calls that run a model in the place of the method that they name.
#include <algorithm>

#include <fmt/format.h>

#include "instructions.hpp"
#include "made/literals.hpp"
#include "models/models.hpp"

namespace heapsum::lower {

namespace {

/// T, where the instruction is `new T[n]` or `T[]::new`; else empty.
std::string new_elements(const MethodCode& method, const Instruction& i) {
  if (i.opcode == Opcode::anewarray)
    return std::string(method.named<classfile::ClassConstant>(i).name);
  if (i.opcode != Opcode::invokedynamic) return {};
  const auto& site = method.named<classfile::InvokeDynamic>(i);
  const auto& given = method.file().bootstrap_methods[site.bootstrap_method].arguments;
  const auto* m =
      given.empty() ? nullptr
                    : std::get_if<classfile::MethodTypeConstant>(&method.file().pool[given.back()]);
  if (m == nullptr || !m->type->returns || !m->type->returns->is_array()) return {};
  const std::string array = name_of(*m->type->returns);
  const classfile::FieldType element = element_of(array);
  return element.is_reference() ? name_of(element) : std::string{};
}

/// Takes the arguments from the stack.
bool call_instead(Body& b, const MethodRef& ref, const ModelName& m) {
  call_model(b, ref, m, pop_arguments(b, parameters_of(m.descriptor)));
  return true;
}

/// The same for a virtual method with one parameter and a result, which a program without input objects calls as it is.
bool call_instead_on_input(Body& b, const MethodRef& ref, const ModelName& m) {
  const std::vector<Value> values = pop_arguments(b, parameters_of(m.descriptor));
  const MemberName name(ref);
  const SymbolId call = b.symbols.hole(name.key("instead"), [name, m](World& w) -> Filler {
    if (w.entry.has_input()) return call_of(model_in(w, m));
    const Member own = w.calls.call(name.method(), CallKind::on_object);
    if (!own.wrong.empty()) return code_of(fmt::format("(unsupported {})", literal_of(own.wrong)));
    return [method = own.name](const HoleSite& at) {
      return at.add(syntax::Invoke{at.operands[0], method, {at.operands[1]}});
    };
  });
  Value result{type_of(ref.type->returns.value()), Value::How::effect};
  result.expr = b.expr.hole(call, {b.expr.use(values[0]), b.expr.use(values[1])});
  for (const Value& v : values) result.reads_what(v);
  result.generic = b.types.result({}, {b.types.of(values[0]), b.types.of(values[1])}, ref);
  b.expr.may_throw();
  b.stack.push(std::move(result));
  return true;
}

/// Methods of the language's classes.
bool of_language_class(Body& b, const MethodRef& ref) {
  if (copy_array(b, ref)) return true;
  const bool is_language = b.hierarchy.find(std::string(kString)).file == nullptr;
  if (!is_language && ref.owner.type.is_array() && ref.name == "clone" &&
      ref.descriptor == "()Ljava/lang/Object;")
    return call_instead(b, ref,
                        {"java/util/Arrays", "cloned", "([Ljava/lang/Object;)Ljava/lang/Object;"});
  if (!is_language || ref.owner.name != kString || ref.name != "length") return false;
  b.stack.push(
      b.expr.field(kInt, b.refs.received(b.stack.pop(), object(std::string(kString))), "length"));
  return true;
}

/// An assertion of JBSE is one of its caller, so that each has a property and a line of its own.
bool asserted_in_place(Body& b, const MethodRef& ref, const std::vector<Value>& values) {
  const bool is_failure = ref.name == "fail" && ref.descriptor == "()V";
  if (ref.owner.name != "jbse/meta/Analysis" ||
      !(is_failure || (ref.name == "ass3rt" && ref.descriptor == "(Z)V")))
    return false;
  b.expr.may_throw();
  b.stack.emit(b.expr.add(
      syntax::Assert{is_failure ? b.expr.add(syntax::Boolean{false}) : b.expr.use(values[0])}));
  return true;
}

/// The static method by which a hash table spreads hashes is told which table asks (hash-in, models/texts/util.txt).
bool hashed_in_table(Body& b, const MethodRef& ref, const std::vector<Value>& values) {
  const std::string table(ref.owner.name), in = b.method.owner().name;
  const bool is_table = table == "java/util/HashMap" || table == "java/util/IdentityHashMap";
  if (ref.name != "hash" || !is_table || b.method.declared().flags.is_static()) return false;
  Value asks = b.expr.variable(object(in), "this");
  if (!b.hierarchy.is_below(in, table)) {
    const auto outer = b.hierarchy.field(in, "this$0", fmt::format("L{};", table));
    if (!outer) return false;
    asks = b.expr.field(object(table), asks, b.symbols.field(*outer).name);
  }
  std::vector<Value> all{asks};
  all.insert(all.end(), values.begin(), values.end());
  call_model(b, ref, {table, "hash-in", fmt::format("(L{};{}", table, ref.descriptor.substr(1))},
             all);
  return true;
}

/// The class of this code has a model for such calls (models/models.hpp).
bool called_instead(Body& b, const MethodRef& ref, bool of_class) {
  // A table numbers its keys only to place them. Its own hash code has their identity hashes.
  if (ref.name == "hashCode" && b.method.declared().name.ends_with("hashCode")) return false;
  const std::string& in = b.method.owner().name;
  const std::string receiver = of_class ? "" : descriptor_of(ref.owner.type);
  const ModelName instead{in.substr(0, in.find('$')), fmt::format("instead-of-{}", ref.name),
                          fmt::format("({}{}", receiver, ref.descriptor.substr(1))};
  return model(instead.owner, instead.name, instead.descriptor) && call_instead(b, ref, instead);
}

/// System.arraycopy of what is known to be an array: the program needs no other classes of arrays for it.
bool copied_by_type(Body& b, const MethodRef& ref) {
  if (ref.owner.name != "java/lang/System" || ref.name != "arraycopy" ||
      ref.descriptor != "(Ljava/lang/Object;ILjava/lang/Object;II)V")
    return false;
  const Type from = b.stack.below_top(ref.type->parameters.size() - 1).type;
  if (from.kind != Type::Kind::object || !from.of.starts_with('[')) return false;
  const ModelName copy{std::string(ref.owner.name), "arraycopy",
                       fmt::format("({}ILjava/lang/Object;II)V",
                                   from.of.size() == 2 ? from.of : "[Ljava/lang/Object;")};
  return b.hierarchy.find(copy.owner).file != nullptr && call_instead(b, ref, copy);
}

/// list.toArray(new T[0]), where the types of the source promise that the elements fit (docs/reference/semantics.md, D28).
bool made_an_array(Body& b, const Instruction& i, const MethodRef& ref) {
  const bool is_virtual = i.opcode == Opcode::invokevirtual || i.opcode == Opcode::invokeinterface;
  if (!is_virtual || i.pc == 0 || ref.name != "toArray" ||
      !classfile::is_of_the_runtime(ref.owner.name))
    return false;
  const std::string owner(ref.owner.name), collection = "java/util/Collection";
  const std::string of = b.hierarchy.is_below(owner, collection) ? collection : owner;
  const ModelName fitting{"java/util/Arrays", "toArray",
                          fmt::format("(L{};{}", of, ref.descriptor.substr(1))};
  if (!model(fitting.owner, fitting.name, fitting.descriptor)) return false;
  const std::string elements =
      new_elements(b.method, b.method.code().instructions[b.method.code().index_of(i.pc) - 1]);
  const auto leads_here = [&](const auto& other) {
    return std::ranges::count(targets(other), i.pc) > 0;
  };
  if (std::ranges::any_of(b.method.code().instructions, leads_here))
    return false;  // with another array
  return !elements.empty() && b.types.promises_elements(b.stack.below_top(1), of, elements) &&
         call_instead_on_input(b, ref, fitting);
}

}  // namespace

void call_model(Body& b, const MethodRef& ref, const ModelName& m,
                const std::vector<Value>& values) {
  const Member called = b.symbols.model(m);
  call_member(b, ref, b.expr.holder(called), called, values);
}

bool replace_call(Body& b, const Instruction& i, const MethodRef& ref) {
  return called_instead(b, ref, i.opcode == Opcode::invokestatic) || copied_by_type(b, ref) ||
         made_an_array(b, i, ref);
}

bool replace_call(Body& b, const MethodRef& ref, const std::vector<Value>& values) {
  return of_language_class(b, ref) || hashed_in_table(b, ref, values) ||
         asserted_in_place(b, ref, values);
}

}  // namespace heapsum::lower
