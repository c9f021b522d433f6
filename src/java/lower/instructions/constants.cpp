// SPDX-License-Identifier: Apache-2.0
// Constants: numbers, null, strings and class objects.
#include <algorithm>
#include <bit>
#include <cmath>
#include <limits>

#include <heapsum/base/match.hpp>

#include "instructions.hpp"
#include "made/literals.hpp"

namespace heapsum::lower {

namespace {

// Strings have a byte for a character where they can: the runtime's usual way.
// Static fields of classes whose initialisers are not run: numbers that they would have.
struct KnownField {
  std::string_view owner, name;
  std::variant<std::int32_t, std::int64_t, double> value;
};
const KnownField kKnownFields[] = {
    {kString, "COMPACT_STRINGS", 1},
    // Java 25 hands them to its sorts, whose code in Java does not look at them.
    {"jdk/internal/misc/Unsafe", "ARRAY_INT_BASE_OFFSET", std::int64_t{0}},
    {"jdk/internal/misc/Unsafe", "ARRAY_LONG_BASE_OFFSET", std::int64_t{0}},
    {"jdk/internal/misc/Unsafe", "ARRAY_FLOAT_BASE_OFFSET", std::int64_t{0}},
    {"jdk/internal/misc/Unsafe", "ARRAY_DOUBLE_BASE_OFFSET", std::int64_t{0}},
    {kThrowable, "jfrTracing", 0},
    {"java/lang/Math", "negativeZeroFloatBits",
     std::int64_t{std::numeric_limits<std::int32_t>::min()}},
    {"java/lang/Math", "negativeZeroDoubleBits", std::numeric_limits<std::int64_t>::min()},
    {"java/lang/Math", "twoToTheDoubleScaleUp", 0x1p512},
    {"java/lang/Math", "twoToTheDoubleScaleDown", 0x1p-512}};

syntax::Decimal decimal(double d) { return {std::bit_cast<std::int64_t>(d), FloatFormat::double_}; }
syntax::Decimal decimal(float f) {
  return {std::int64_t{std::bit_cast<std::uint32_t>(f)}, FloatFormat::single};
}

/// What is no number has no literal: it is a quotient.
template <typename Float>
void floating(Body& b, Float number) {
  const Type type = std::is_same_v<Float, float> ? kFloat : kDouble;
  if (std::isfinite(number)) return b.stack.push(b.expr.constant(type, decimal(number)));
  const Float over = std::isnan(number) ? Float{0} : std::copysign(Float{1}, number);
  const syntax::ExprId x = b.expr.add(decimal(over)), y = b.expr.add(decimal(Float{0}));
  b.stack.push(b.expr.made(type, Value::How::pure,
                           syntax::Arithmetic{syntax::ArithmeticOp::divide, x, y}, {}));
}

}  // namespace

bool constant_instruction(Body& b, const Instruction& i) {
  const Opcode op = family(i.opcode);
  if (!is_within(op, Opcode::aconst_null, Opcode::ldc2_w)) return false;
  const auto* given = std::get_if<classfile::Immediate>(&i.operand);
  if (op == Opcode::aconst_null)
    b.stack.push(b.expr.constant({Type::Kind::null}, syntax::Null{}));
  else if (given == nullptr)
    push_constant(b, b.method.file().pool[std::get<classfile::PoolOperand>(i.operand).constant]);
  else if (op == Opcode::lconst_0)
    b.stack.push(b.expr.constant(kLong, syntax::Integer{given->value, true}));
  else if (op == Opcode::fconst_0)
    floating(b, static_cast<float>(given->value));
  else if (op == Opcode::dconst_0)
    floating(b, static_cast<double>(given->value));
  else
    b.stack.push(b.expr.literal(given->value));
  return true;
}

void push_constant(Body& b, const classfile::Constant& c) {
  if (const auto* n = std::get_if<classfile::IntegerConstant>(&c))
    return b.stack.push(b.expr.literal(n->value));
  if (const auto* n = std::get_if<classfile::LongConstant>(&c))
    return b.stack.push(b.expr.constant(kLong, syntax::Integer{n->value, true}));
  if (const auto* f = std::get_if<classfile::FloatConstant>(&c)) return floating(b, f->value);
  if (const auto* d = std::get_if<classfile::DoubleConstant>(&c)) return floating(b, d->value);
  if (const auto* s = std::get_if<classfile::StringConstant>(&c)) return push_text(b, s->text);
  if (const auto* k = std::get_if<classfile::ClassConstant>(&c))
    return push_class(b, std::string(k->name));
  b.stack.unsupported("a constant of kind " + std::string(kind_name(c)));
}

void push_class(Body& b, const std::string& of) {
  // isInstance and cast test any value for the class.
  if (!classfile::is_of_the_runtime(b.method.owner().name) && !of.starts_with('['))
    b.symbols.note("tested by " + of,
                   [of](World& w) { w.implementations.note_test(std::string(kObject), of); });
  const auto resolve = [of](World& w) { return code_of(w.constants.class_object(of)); };
  const syntax::ExprId made = b.expr.hole(b.symbols.hole("class " + of, resolve));
  b.stack.push({object("java/lang/Class"), Value::How::effect, {}, made});
}

void push_text(Body& b, std::string_view literal) {
  const Type type = object(std::string(kString));
  if (b.hierarchy.find(type.of).file == nullptr)
    return b.stack.push(b.expr.constant(type, syntax::Text{literal_of(literal)}));
  const std::string text(literal);
  const auto resolve = [text](World& w) { return code_of(w.constants.text(text)); };
  b.stack.push(
      {type, Value::How::effect, {}, b.expr.hole(b.symbols.hole("text " + text, resolve))});
}

bool push_known_field(Body& b, const classfile::FieldRef& ref) {
  const auto at = std::ranges::find_if(kKnownFields, [&](const KnownField& f) {
    return f.owner == ref.owner.name && f.name == ref.name &&
           std::holds_alternative<std::int64_t>(f.value) == (ref.descriptor == "J");
  });
  if (at == std::end(kKnownFields)) return false;
  std::visit(match{[&](std::int32_t n) { b.stack.push(b.expr.literal(n)); },
                   [&](std::int64_t n) {
                     b.stack.push(b.expr.constant(kLong, syntax::Integer{n, true}));
                   },
                   [&](double x) { floating(b, x); }},
             at->value);
  return true;
}

}  // namespace heapsum::lower
