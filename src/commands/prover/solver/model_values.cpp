// SPDX-License-Identifier: Apache-2.0
#include "model_values.hpp"

#include <ranges>
#include <string_view>

namespace heapsum::prover {

namespace {

/// Every symbol has an interval, so the number fits.
Wide wide_of(const z3::expr& value) {
  constexpr int kBase = 10;
  if (value.is_bool()) return value.is_true() ? 1 : 0;
  if (std::int64_t small = 0; value.is_numeral_i64(small)) return small;
  const std::string_view digits = Z3_get_numeral_string(value.ctx(), value);
  Wide magnitude = 0;
  for (const char digit : digits.substr(digits.starts_with('-') ? 1 : 0))
    magnitude = kBase * magnitude + (digit - '0');
  return digits.starts_with('-') ? -magnitude : magnitude;
}

}  // namespace

Wide ModelValues::of(Term t) {
  if (const auto known = values_.find(t); known != values_.end()) return known->second;
  const Wide value = computed(t_[t]);
  values_.emplace(t, value);
  return value;
}

Wide ModelValues::computed(const Node& node) {
  const auto [a, b, c] = node.operands;
  switch (node.op) {
    case Op::truth:
    case Op::number: return node.constant;
    case Op::object:
    case Op::apply: return asked(node);
    case Op::negation: return 1 - of(a);
    case Op::conjunction: return of(a) == 0 ? 0 : of(b);
    case Op::choice: return of(of(a) != 0 ? b : c);
    case Op::equal: return of(a) == of(b) ? 1 : 0;
    case Op::at_most:
      if (a != kZero && b != kZero && (t_[a].sort.is_reference || t_[b].sort.is_reference))
        return asked(node);
      return of(a) <= of(b) ? 1 : 0;
    case Op::sum: return of(a) + of(b);
    case Op::product: return of(a) * node.constant;
    case Op::floor: return of(a) / node.constant - (of(a) % node.constant < 0 ? 1 : 0);
  }
  std::unreachable();
}

Wide ModelValues::asked(const Node& node) {
  std::array<Wide, 3> values{};
  for (const auto [value, operand] : std::views::zip(values, node.operands))
    if (operand != kNoTerm) value = 2 * of(operand) + (t_[operand].sort.is_reference ? 1 : 0);
  const auto [at, is_new] = answers_.try_emplace({node.op, node.constant, values});
  if (!is_new) return at->second;
  z3::expr_vector arguments(z3_.context());
  for (const Term operand : node.operands) {
    if (operand == kNoTerm) continue;
    const auto known =
        t_[operand].sort.is_reference ? references_.find(of(operand)) : references_.end();
    arguments.push_back(known != references_.end() ? known->second : z3_.numeral(of(operand)));
  }
  return at->second = number_of(model_.eval(z3_.built(node, arguments), true));
}

Wide ModelValues::number_of(const z3::expr& value) {
  if (value.is_bool() || value.is_int()) return wide_of(value);
  const auto [at, is_new] = numbers_.try_emplace(value.id(), numbers_.size());
  if (!is_new) return at->second;
  if (model_.eval(z3_.is_allocated(value), true).is_true()) at->second = -at->second;
  references_.emplace(at->second, value);
  return at->second;
}

}  // namespace heapsum::prover
