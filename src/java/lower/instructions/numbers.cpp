// SPDX-License-Identifier: Apache-2.0
// Arithmetic and conversions of numbers.
#include <array>
#include <utility>

#include "instructions.hpp"

namespace heapsum::lower {

namespace {

using syntax::ArithmeticOp;

// Opcodes come in groups, in this order of types. Those of bits have only the first two.
const std::array kNumberTypes{kInt, kLong, kFloat, kDouble};

/// Java evaluates both sides of & and |, Javalite's `and` and `or` not always.
Value bits_of_bools(Body& b, Opcode op, Value left, Value right) {
  if (op != Opcode::ixor && right.how == Value::How::effect) {
    b.stack.spill_effects();
    left = b.stack.in_variable(left);
    right = b.stack.in_variable(right);
  }
  const syntax::ExprId x = b.expr.use(left), y = b.expr.use(right);
  const std::vector<const Value*> parts{&left, &right};
  if (op == Opcode::iand) return b.expr.made(kBoolean, Value::How::pure, syntax::And{x, y}, parts);
  if (op == Opcode::ior) return b.expr.made(kBoolean, Value::How::pure, syntax::Or{x, y}, parts);
  return b.expr.made(kBoolean, Value::How::pure, syntax::Not{b.expr.add(syntax::Equal{x, y})},
                     parts);
}

Value arithmetic(Body& b, Opcode op, ArithmeticOp what, const Type& of) {
  Value right = b.stack.pop();
  Value left = b.stack.pop();
  const auto is_bool = [](const Value& v) { return v.type.kind == Type::Kind::boolean; };
  const auto is_bit = [&](const Value& v) {
    return is_bool(v) || (v.type.kind == Type::Kind::bit && v.literal);
  };
  const bool is_logic = op == Opcode::iand || op == Opcode::ior || op == Opcode::ixor;
  if (is_logic && is_bit(left) && is_bit(right) && (is_bool(left) || is_bool(right))) {
    left = b.expr.coerced(left, kBoolean);
    return bits_of_bools(b, op, left, b.expr.coerced(right, kBoolean));
  }
  left = b.expr.as_int(left);
  right = b.expr.as_int(right);
  const bool is_exact = of == kInt || of == kLong;
  const bool divides = what == ArithmeticOp::divide || what == ArithmeticOp::remainder;
  return b.expr.made(of, is_exact && divides ? Value::How::effect : Value::How::pure,
                     syntax::Arithmetic{what, b.expr.use(left), b.expr.use(right)},
                     {&left, &right});
}

/// From i2l to i2s.
Value converted(Body& b, Opcode op, const Value& v) {
  using To = syntax::Type::Kind;
  const std::array<std::pair<To, Type>, 7> types{
      {{To::integer, kInt},
       {To::long_integer, kLong},
       {To::float_number, kFloat},
       {To::double_number, kDouble},
       {To::byte, {Type::Kind::byte}},
       {To::character, {Type::Kind::character}},
       {To::short_integer, {Type::Kind::short_integer}}}};
  const char letter = mnemonic(op).back();
  const auto& [to, type] = types.at(std::string_view("ilfdbcs").find(letter));
  return b.expr.made(type, Value::How::pure, syntax::Convert{to, b.expr.use(v)}, {&v});
}

}  // namespace

bool number_instruction(Body& b, Opcode op) {
  using enum ArithmeticOp;
  constexpr std::array kOfAll{add, subtract, multiply, divide, remainder};
  constexpr std::array kOfBits{shift_left, shift_right, shift_unsigned, bit_and, bit_or, bit_xor};
  if (is_within(op, Opcode::iadd, Opcode::drem)) {
    const std::size_t n = offset(Opcode::iadd, op);
    b.stack.push(arithmetic(b, op, kOfAll.at(n / 4), kNumberTypes.at(n % 4)));
  } else if (is_within(op, Opcode::ishl, Opcode::lxor)) {
    const std::size_t n = offset(Opcode::ishl, op);
    b.stack.push(arithmetic(b, op, kOfBits.at(n / 2), kNumberTypes.at(n % 2)));
  } else if (is_within(op, Opcode::ineg, Opcode::dneg)) {
    const Value v = b.expr.as_int(b.stack.pop());
    b.stack.push(b.expr.made(kNumberTypes.at(offset(Opcode::ineg, op)), Value::How::pure,
                             syntax::Unary{syntax::UnaryOp::negate, b.expr.use(v)}, {&v}));
  } else if (is_within(op, Opcode::i2l, Opcode::i2s)) {
    b.stack.push(converted(b, op, b.expr.as_int(b.stack.pop())));
  } else {
    return false;
  }
  return true;
}

}  // namespace heapsum::lower
