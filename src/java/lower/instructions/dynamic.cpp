// SPDX-License-Identifier: Apache-2.0
// invokedynamic: lambdas and method references, string concatenation, and the methods that the JDK generates for records and
// for switches on patterns.
#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "instructions.hpp"

namespace heapsum::lower {

namespace {

constexpr std::string_view kLambdas = "java/lang/invoke/LambdaMetafactory";

constexpr std::string_view kRecords = "java/lang/runtime/ObjectMethods";
constexpr std::string_view kSwitches = "java/lang/runtime/SwitchBootstraps";
constexpr std::string_view kConcatenation = "java/lang/invoke/StringConcatFactory";
constexpr std::string_view kBuilder = "java/lang/StringBuilder";

MethodRef builder_method(std::string_view name, std::string_view descriptor) {
  return {{kBuilder, *classfile::parse_class_constant(kBuilder)},
          name,
          descriptor,
          std::make_shared<classfile::MethodDescriptor>(
              *classfile::parse_method_descriptor(descriptor)),
          false};
}

/// What appends a value of the type.
std::string append_descriptor(const classfile::FieldType& type) {
  std::string of = descriptor_of(type);
  if (of == "B" || of == "S") of = "I";
  if (type.is_reference() && of != "Ljava/lang/String;") of = "Ljava/lang/Object;";
  return fmt::format("({})L{};", of, kBuilder);
}

/// The first constant is a text with a \1 for each argument and a \2 for each further constant.
bool is_recipe_for(const classfile::InvokeDynamic& site, const classfile::ConstantPool& pool,
                   const std::vector<classfile::PoolIndex>& constants) {
  if (constants.empty() || !site.type->returns) return false;
  const auto* recipe = std::get_if<classfile::StringConstant>(&pool[constants[0]]);
  if (recipe == nullptr || site.type->returns->class_name != kString) return false;
  const auto count = [&](char c) {
    return static_cast<std::size_t>(std::ranges::count(recipe->text, c));
  };
  return count('\1') == site.type->parameters.size() && count('\2') == constants.size() - 1;
}

/// The method that a made class has for its call site.
MethodRef first_method(const Klass& k) {
  const classfile::Method& m = k.file->methods.front();
  return {{k.file->name, *classfile::parse_class_constant(k.file->name)},
          m.name,
          m.descriptor,
          m.type,
          false};
}

void push_new(Body& b, const MethodRef& constructor, classfile::Pc at,
              const std::vector<Value>& values) {
  b.stack.push({{Type::Kind::fresh, std::string(constructor.owner.name), at}});
  b.stack.push(Value(b.stack.below_top(0)));
  construct(b, constructor, values);
}

/// A new StringBuilder, to which is appended what the recipe says: \1 is an argument, \2 a constant.
void concatenation(Body& b, const classfile::InvokeDynamic& site) {
  const classfile::ClassFile& in = b.method.file();
  const auto& constants = in.bootstrap_methods[site.bootstrap_method].arguments;
  if (!is_recipe_for(site, in.pool, constants))
    return b.stack.unsupported("a concatenation that its recipe does not describe");
  const auto& parameters = site.type->parameters;
  b.stack.spill_effects();
  const std::vector<Value> values = pop_arguments(b, site.type->parameters);
  push_new(b, builder_method("<init>", "()V"), 0, {});
  const auto append = [&](const classfile::FieldType& type, const Value& v) {
    if (b.stack.is_finished()) return;
    const std::string descriptor = append_descriptor(type);
    const MethodRef ref = builder_method("append", descriptor);
    const Value builder = b.stack.pop();
    const Value given = b.expr.coerced(v, type_of(ref.type->parameters[0]));
    call_virtual(b, ref, builder, {given});
  };
  const std::string recipe(in.pool.get<classfile::StringConstant>(constants[0]).text);
  std::string literal;
  std::size_t argument = 0, constant = 1;
  const auto append_literal = [&] {
    if (literal.empty() || b.stack.is_finished()) return;
    push_text(b, std::exchange(literal, {}));
    append(type_named(kString), b.stack.pop());
  };
  for (const char c : recipe) {
    if (c != 1 && c != 2) {
      literal += c;
      continue;
    }
    append_literal();
    if (c == 1) {
      append(parameters[argument], b.refs.with_keys_noted(values[argument], Elements::all));
      ++argument;
    } else {
      push_constant(b, in.pool[constants[constant++]]);
      if (b.stack.is_finished()) return;
      append(type_named(kObject), b.stack.pop());
    }
  }
  append_literal();
  if (!b.stack.is_finished())
    call_virtual(b, builder_method("toNewString", "()Ljava/lang/String;"), b.stack.pop(), {});
}

/// A call of the static method that is made up for the call site.
void call_made(Body& b, const LambdaSite& at, std::unique_ptr<MadeClass> (*make)(const LambdaSite&),
               std::string_view what) {
  b.symbols.note("made " + at.name, [at, make](World& w) {
    if (w.hierarchy.made(at.name) != nullptr) return;
    if (auto made = make(at)) w.hierarchy.add(std::move(made));
  });
  const Klass* k = b.hierarchy.made(at.name);
  if (k == nullptr) return b.stack.unsupported(fmt::format("{} that is made otherwise", what));
  const MethodRef ref = first_method(*k);
  const std::vector<Value> values = pop_arguments(b, ref.type->parameters);
  const Member m = b.symbols.call(ref, CallKind::of_class);
  call_member(b, ref, b.expr.holder(m), m, values);
}

/// A new object of the call site's own class.
void push_lambda(Body& b, const Instruction& i) {
  const LambdaSite site = lambda_site(b.method.file(), b.method.declared(), i);
  // A call site points into a file of the class path, which outlives the body.
  b.symbols.note("made " + site.name, [site](World& w) { lambda_klass(w.hierarchy, site); });
  const Klass* k = b.hierarchy.made(site.name);
  if (k == nullptr) return b.stack.unsupported(std::get<std::string>(lambda_types(site)));
  const MethodRef ref = first_method(*k);
  push_new(b, ref, i.pc, pop_arguments(b, ref.type->parameters));
}

}  // namespace

bool dynamic_instruction(Body& b, const Instruction& i) {
  if (i.opcode != Opcode::invokedynamic) return false;
  const classfile::ClassFile& in = b.method.file();
  const auto& site = b.method.named<classfile::InvokeDynamic>(i);
  const auto& handle =
      in.pool.get<classfile::MethodHandle>(in.bootstrap_methods[site.bootstrap_method].method);
  const auto* called = std::get_if<MethodRef>(&in.pool[handle.reference]);
  if (called == nullptr) return b.stack.unsupported("invokedynamic by a field"), true;
  const MethodRef& bootstrap = *called;
  if (bootstrap.owner.name == kLambdas) return push_lambda(b, i), true;
  if (bootstrap.owner.name == kConcatenation && bootstrap.name == "makeConcatWithConstants")
    return concatenation(b, site), true;
  const std::uint16_t line = b.method.code().line_of(i.pc).value_or(0);
  const std::string name =
      fmt::format("{}$${}${}${}", in.name, site.name, index_in(in, b.method.declared()), i.pc);
  if (bootstrap.owner.name == kRecords)
    return call_made(b, {in, site, name, line}, record_method, "a method of a record"), true;
  if (bootstrap.owner.name == kSwitches)
    return call_made(b, {in, site, name, line}, switch_method, "a switch on patterns"), true;
  b.stack.unsupported(fmt::format("invokedynamic by {}.{}",
                                  classfile::java_name(bootstrap.owner.type), bootstrap.name));
  return true;
}

}  // namespace heapsum::lower
