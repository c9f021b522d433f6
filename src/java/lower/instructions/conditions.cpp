// SPDX-License-Identifier: Apache-2.0
// What a conditional jump tests. A comparison of longs or floats before the jump is part of the test.
#include <algorithm>
#include <array>

#include "instructions.hpp"

namespace heapsum::lower {

namespace {

using syntax::CompareOp;

/// From iflt to ifle, opposite tests follow each other.
Opcode inverse(Opcode op) {
  return std::array{Opcode::ifge, Opcode::iflt, Opcode::ifle, Opcode::ifgt}.at(
      offset(Opcode::iflt, op));
}

CompareOp comparison(Opcode op) {
  using enum CompareOp;
  return std::array{less, greater_equal, greater, less_equal}.at(offset(Opcode::iflt, op));
}

bool holds(Opcode op, std::int64_t n) {
  return std::array{n == 0, n != 0, n<0, n >= 0, n> 0, n <= 0}.at(offset(Opcode::ifeq, op));
}

/// What the comparison gives where one of the two is NaN; longs are none.
int of_no_number(Opcode by) { return by == Opcode::fcmpl || by == Opcode::dcmpl ? -1 : 1; }

/// ifeq for if_icmpeq and if_acmpeq, and so on.
Opcode with_zero(Opcode op) {
  const std::size_t n = offset(op >= Opcode::ifnull ? Opcode::ifnull : Opcode::ifeq, op) % 6;
  return static_cast<Opcode>(static_cast<std::size_t>(Opcode::ifeq) + n);
}

/// `op` compares with zero; here it compares `left` with `right`.
Condition compared(Body& b, Opcode op, const Value& left, const Value& right) {
  const bool is_equality = op == Opcode::ifeq || op == Opcode::ifne;
  const auto is_bool = [](const Value& v) {
    return v.type.kind == Type::Kind::boolean ||
           (v.literal && (*v.literal == 0 || *v.literal == 1));
  };
  const bool bools =
      is_equality && is_bool(left) && is_bool(right) && !(left.literal && right.literal);
  Value made{kBoolean, std::max({Value::How::pure, left.how, right.how})};
  made.reads = left.reads;
  made.reads_what(right);
  if (bools && right.literal)
    return {b.expr.use(left), (op == Opcode::ifne) == (*right.literal == 0), {}, made};
  const Value x = bools ? b.expr.coerced(left, kBoolean) : b.expr.as_int(left),
              y = bools ? b.expr.coerced(right, kBoolean) : b.expr.as_int(right);
  if (is_equality)
    return {b.expr.add(syntax::Equal{b.expr.use(x), b.expr.use(y)}), op == Opcode::ifeq, {}, made};
  return {b.expr.add(syntax::Compare{comparison(inverse(op)), b.expr.use(x), b.expr.use(y)}),
          false,
          {},
          made};
}

}  // namespace

Condition condition_of(Body& b, const Instruction& i) {
  const Opcode op = with_zero(i.opcode);
  if (i.opcode == Opcode::ifnull || i.opcode == Opcode::ifnonnull)
    return compared(b, op, b.stack.pop(), b.expr.constant({Type::Kind::null}, syntax::Null{}));
  if (op == i.opcode) {
    const Value v = b.stack.pop();
    if (v.literal) return {.known = holds(op, *v.literal)};
    return compared(b, op, v, b.expr.literal(0));
  }
  const Value right = b.stack.pop();
  const Value left = b.stack.pop();
  if (i.opcode == Opcode::if_acmpeq || i.opcode == Opcode::if_acmpne)
    if (const auto same = b.refs.same_value(left, right, i.pc))
      return compared(b, op, *same, b.expr.literal(1));
  return compared(b, op, left, right);
}

/// Of NaN each comparison is false: which one is asked is what bytecode takes NaN for.
Condition condition_of(Body& b, const Instruction& i, Opcode ordered_by) {
  const Value right = b.stack.pop(), left = b.stack.pop();
  const Opcode op = i.opcode;
  if (ordered_by == Opcode::lcmp || op == Opcode::ifeq || op == Opcode::ifne ||
      holds(op, of_no_number(ordered_by)))
    return compared(b, op, left, right);
  Condition c = compared(b, inverse(op), left, right);
  c.jumps = true;
  return c;
}

void push_order(Body& b, Opcode by) {
  const Value right = b.stack.pop(), left = b.stack.pop();
  b.stack.spill_effects();
  const Value x = b.stack.in_variable(left), y = b.stack.in_variable(right);
  const int last = of_no_number(by);
  const syntax::ExprId first = b.expr.add(syntax::Compare{
      last < 0 ? CompareOp::greater : CompareOp::less, b.expr.use(x), b.expr.use(y)});
  const syntax::ExprId equal = b.expr.add(syntax::Equal{b.expr.use(x), b.expr.use(y)});
  const syntax::ExprId rest = b.expr.add(syntax::If{equal, b.expr.number(0), b.expr.number(last)});
  b.stack.push(
      b.expr.made(kInt, Value::How::pure, syntax::If{first, b.expr.number(-last), rest}, {&x, &y}));
}

}  // namespace heapsum::lower
