// SPDX-License-Identifier: Apache-2.0
// Instructions that the models of strings change: accesses to the JDK's fields, and the hash code that a switch asks for.
#include <algorithm>

#include <fmt/format.h>

#include "instructions.hpp"
#include "made/literals.hpp"

namespace heapsum::lower {

namespace {

struct StringCase {
  std::int32_t hash;
  std::string_view literal;
  const MethodRef* equals;
};

bool calls_of_string(const MethodCode& method, const Instruction& i, std::string_view name) {
  return i.opcode == Opcode::invokevirtual && method.named<MethodRef>(i).owner.name == kString &&
         method.named<MethodRef>(i).name == name;
}

bool loads_same(const Instruction& a, const Instruction& b) {
  return family(a.opcode) == Opcode::aload && family(b.opcode) == Opcode::aload &&
         std::get<classfile::Local>(a.operand).index == std::get<classfile::Local>(b.operand).index;
}

/// Reads javac's test of one label, which is aload, ldc, equals and ifeq.
std::optional<StringCase> string_case(const MethodCode& method, const Instruction& load,
                                      std::size_t at) {
  const auto& all = method.code().instructions;
  if (at + 3 >= all.size() || !loads_same(load, all[at]) ||
      !calls_of_string(method, all[at + 2], "equals") || all[at + 3].opcode != Opcode::ifeq)
    return {};
  const auto* operand = std::get_if<classfile::PoolOperand>(&all[at + 1].operand);
  const auto* literal =
      operand == nullptr
          ? nullptr
          : std::get_if<classfile::StringConstant>(&method.file().pool[operand->constant]);
  if (literal == nullptr || targets(all[at + 3])[0] <= all[at].pc) return {};
  std::uint32_t hash = 0;
  for (const std::uint32_t unit : units_of(literal->text)) hash = 31 * hash + unit;
  return StringCase{static_cast<std::int32_t>(hash), literal->text,
                    &method.named<MethodRef>(all[at + 2])};
}

/// Returns the labels, if a string that equals none of them reaches the default whatever its hash code is.
std::vector<StringCase> string_cases(const MethodCode& method, std::size_t hashed) {
  const auto& all = method.code().instructions;
  const auto* table = std::get_if<classfile::Switch>(&all[hashed + 1].operand);
  const auto jumps_here = [&](const Instruction& i) {
    return std::ranges::count(targets(i), all[hashed].pc) > 0;
  };
  if (table == nullptr || std::ranges::any_of(all, jumps_here)) return {};
  std::vector<StringCase> cases;
  for (auto [key, pc] : table->cases)
    while (pc != table->otherwise) {
      const std::size_t at = method.code().index_of(pc);
      const auto one = string_case(method, all[hashed - 1], at);
      if (!one || one->hash != key) return {};
      cases.push_back(*one);
      pc = targets(all[at + 3])[0];
    }
  return cases;
}

}  // namespace

bool switch_on_string(Body& b, const Instruction& i) {
  if (!calls_of_string(b.method, i, "hashCode") ||
      b.hierarchy.find(std::string(kString)).file == nullptr)
    return false;
  const std::vector<StringCase> cases = string_cases(b.method, b.method.code().index_of(i.pc));
  if (cases.empty()) return false;
  const Value popped = b.refs.received(b.stack.pop(), object(std::string(kString)));
  b.stack.spill_effects();
  const Value string = b.stack.in_variable(popped);
  std::int32_t no_key = 0;
  while (std::ranges::count(cases, no_key, &StringCase::hash) > 0) ++no_key;
  // The tests are statements, because a switch may have more labels than expressions may be nested.
  const std::string key = b.stack.temporary(kInt);
  const auto assign = [&](std::int32_t n) {
    return b.expr.add(syntax::Assign{key, b.expr.number(n)});
  };
  b.stack.emit(assign(no_key));
  for (const StringCase& one : cases) {
    push_text(b, one.literal);
    call_virtual(b, *one.equals, string, {b.stack.pop()});
    if (b.stack.is_finished()) return true;
    const syntax::ExprId is_open =
        b.expr.add(syntax::Equal{b.expr.add(syntax::Variable{key}), b.expr.number(no_key)});
    const syntax::ExprId is_label = b.expr.add(syntax::And{is_open, b.expr.use(b.stack.pop())});
    b.stack.emit(b.expr.add(syntax::If{is_label, assign(one.hash), b.expr.number(0)}));
  }
  b.stack.push(b.expr.variable(kInt, key));
  return true;
}

bool access_by_model(Body& b, const Instruction& i) {
  const auto& field = b.method.named<classfile::FieldRef>(i);
  if (!field.owner.name.starts_with("java/lang/")) return false;
  const bool is_read = i.opcode == Opcode::getfield;
  const std::string owner(field.owner.name);
  const auto accessor = b.hierarchy.method(
      owner, fmt::format("{}${}", is_read ? "get" : "set", field.name),
      is_read ? fmt::format("(){}", field.descriptor) : fmt::format("({})V", field.descriptor));
  if (!accessor) return false;
  const classfile::Method& m = *accessor->method;
  const std::vector<Value> values = pop_arguments(b, m.type->parameters);
  call_virtual(b, {field.owner, m.name, m.descriptor, m.type, false},
               b.refs.received(b.stack.pop(), object(owner)), values);
  return true;
}

}  // namespace heapsum::lower
