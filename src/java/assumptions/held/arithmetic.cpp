// SPDX-License-Identifier: Apache-2.0
#include "arithmetic.hpp"

#include <algorithm>

namespace heapsum::assumptions::held {

namespace {

using classfile::Opcode;

Id wrapped(Values& v, Range exact, unsigned zeros) {
  return v.add(exact.is_within(kInts) ? exact : kInts, zeros);
}

/// result - a is within the range.
void beyond(Values& v, Id result, Id a, Range by) {
  v.at_most(result, a, by.high);
  v.at_most(a, result, -by.low);
}

Range added(Range a, Range b) { return {a.low + b.low, a.high + b.high}; }

Id sum(Values& v, Id a, Id b) {
  if (added(v.range(a), v.range(b)).is_within(kInts)) return exact_sum(v, a, b);
  return v.add(kInts, zeros_of_sum(v, a, b));
}

Id difference(Values& v, Id a, Id b) {
  const Range exact{-v.most(b, a), v.most(a, b)}, less = v.range(b);
  const Id result = wrapped(v, exact, std::min(v.zeros(a), v.zeros(b)));
  if (exact.is_within(kInts)) beyond(v, result, a, {-less.high, -less.low});
  return result;
}

Id product(Values& v, Id a, Range by, unsigned zeros) {
  const Range of = v.range(a);
  const auto [low, high] =
      std::minmax({of.low * by.low, of.low * by.high, of.high * by.low, of.high * by.high});
  return wrapped(v, {low, high}, v.zeros(a) + zeros);
}

/// From 0 to a, which is not negative.
Id part_of(Values& v, Id a, Range range = kNotNull) {
  const Id result = v.add(range);
  v.at_most(result, a, 0);
  return result;
}

Id quotient(Values& v, Id a, Range by) {
  const Range of = v.range(a);
  if (of.low < 0 || by.low < 1) return v.add(kInts);
  return part_of(v, a, {of.low / by.high, of.high / by.low});
}

Id rest(Values& v, Id a, Id b) {
  const Range by = v.range(b);
  const std::int64_t most = std::max(-by.low, by.high) - 1;
  const Id result = v.range(a).low >= 0 ? part_of(v, a, {0, most}) : v.add({-most, most});
  if (by.low >= 0) v.at_most(result, b, -1);
  return result;
}

Id masked(Values& v, Id a, Id b) {
  if (v.range(a).low < 0) std::swap(a, b);
  if (v.range(a).low < 0) return v.add(kInts, std::max(v.zeros(a), v.zeros(b)));
  const Id result = part_of(v, a);
  if (v.range(b).low >= 0) v.at_most(result, b, 0);
  return result;
}

Id shifted(Values& v, Id a, Opcode op, Range by) {
  if (by.low != by.high) return v.add(kInts);
  const auto bits = static_cast<unsigned>(by.low & 31);
  const std::int64_t power = std::int64_t{1} << bits;
  return op == Opcode::ishl ? product(v, a, {power, power}, bits) : quotient(v, a, {power, power});
}

/// It is a or b.
Id either(Values& v, Id a, Id b) {
  const Id result = v.add(kInts);
  for (Id other = 0; other < result; ++other) {
    v.at_most(result, other, std::max(v.most(a, other), v.most(b, other)));
    v.at_most(other, result, std::max(v.most(other, a), v.most(other, b)));
  }
  return result;
}

}  // namespace

Id computed(Values& v, Id a, Opcode op, Id b) {
  switch (op) {
    case Opcode::iadd: return sum(v, a, b);
    case Opcode::isub: return difference(v, a, b);
    case Opcode::imul: return product(v, a, v.range(b), v.zeros(b));
    case Opcode::idiv: return quotient(v, a, v.range(b));
    case Opcode::irem: return rest(v, a, b);
    case Opcode::iand: return masked(v, a, b);
    case Opcode::ishl:
    case Opcode::ishr:
    case Opcode::iushr: return shifted(v, a, op, v.range(b));
    default:
      return v.add(v.range(a).is_within({0, 1}) && v.range(b).is_within({0, 1}) ? Range{0, 1}
                                                                                : kInts);
  }
}

Id exact_sum(Values& v, Id a, Id b) {
  const Range exact = added(v.range(a), v.range(b));
  const Id result = v.add({std::max(exact.low, kInts.low), std::min(exact.high, kInts.high)},
                          zeros_of_sum(v, a, b));
  beyond(v, result, a, v.range(b));
  beyond(v, result, b, v.range(a));
  return result;
}

unsigned zeros_of_sum(const Values& v, Id a, Id b) {
  return a == b ? v.zeros(a) + 1 : std::min(v.zeros(a), v.zeros(b));
}

Id minimum(Values& v, Id a, Id b) {
  const Id result = either(v, a, b);
  for (const Id one : {a, b}) v.at_most(result, one, 0);
  return result;
}

Id maximum(Values& v, Id a, Id b) {
  const Id result = either(v, a, b);
  for (const Id one : {a, b}) v.at_most(one, result, 0);
  return result;
}

Id narrowed(Values& v, Id a, Range to) { return v.range(a).is_within(to) ? a : v.add(to); }

Comparison opposite(Comparison c) { return static_cast<Comparison>(static_cast<unsigned>(c) ^ 1U); }

void assume(Values& v, Id a, Comparison c, Id b) {
  switch (c) {
    case Comparison::equal: return v.equal(a, b);
    case Comparison::unequal: return v.unequal(a, b);
    case Comparison::less: return v.at_most(a, b, -1);
    case Comparison::not_less: return v.at_most(b, a, 0);
    case Comparison::greater: return v.at_most(b, a, -1);
    case Comparison::not_greater: return v.at_most(a, b, 0);
  }
}

}  // namespace heapsum::assumptions::held
