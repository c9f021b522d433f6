// SPDX-License-Identifier: Apache-2.0
#include "model_values.hpp"

#include <span>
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
    case Op::number:
    case Op::object: return node.constant;
    case Op::apply: return applied(node);
    case Op::negation: return 1 - of(a);
    case Op::conjunction: return of(a) == 0 ? 0 : of(b);
    case Op::choice: return of(of(a) != 0 ? b : c);
    case Op::equal: return of(a) == of(b) ? 1 : 0;
    case Op::at_most: return of(a) <= of(b) ? 1 : 0;
    case Op::sum: return of(a) + of(b);
    case Op::product: return of(a) * node.constant;
    case Op::floor: return of(a) / node.constant - (of(a) % node.constant < 0 ? 1 : 0);
  }
  std::unreachable();
}

Wide ModelValues::applied(const Node& node) {
  std::array<Wide, 3> values{};
  std::size_t arity = 0;
  for (const Term operand : node.operands)
    if (operand != kNoTerm) values.at(arity++) = of(operand);
  const auto [at, is_new] = applications_.try_emplace({node.constant, values});
  if (!is_new) return at->second;
  z3::expr_vector arguments(z3_.context());
  for (const Wide value : std::span(values).first(arity)) arguments.push_back(z3_.numeral(value));
  return at->second = wide_of(model_.eval(z3_.built(node, arguments), true));
}

}  // namespace heapsum::prover
