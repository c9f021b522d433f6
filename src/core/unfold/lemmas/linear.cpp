// SPDX-License-Identifier: Apache-2.0
#include "lemmas/linear.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/semantics/numbers.hpp>

namespace heapsum::unfold {
namespace {

Wide magnitude(Wide n) { return n < 0 ? -n : n; }

/// Below these limits, no product of a factor and a value overflows, and no sum of such products.
constexpr Wide kLargestFactor = Wide{1} << 20U, kLargestValue = Wide{1} << 96U;

Wide checked(Wide n, Wide limit) {
  if (magnitude(n) > limit) throw NoLemma{};
  return n;
}

Expr numeral(const Logic& logic, Wide n) {
  return logic.context().int_val(fmt::format("{}", n).c_str());
}

}  // namespace

Wide wide_of(const Expr& numeral) {
  std::string digits;
  if (!numeral.is_numeral(digits)) throw NoLemma{};
  Wide n = 0;
  for (const char c : digits)
    if (c != '-') n = checked(10 * n + (c - '0'), kLargestValue);
  return digits[0] == '-' ? -n : n;
}

Sum Sum::plus(const Sum& other, Wide factor) const {
  checked(factor, kLargestFactor);
  Sum all = *this;
  all.constant = checked(constant + factor * other.constant, kLargestValue);
  for (const auto& [variable, own] : other.factors) {
    all.factors[variable] += factor * own;
    if (checked(all.factors[variable], kLargestFactor) == 0) all.factors.erase(variable);
  }
  return all;
}

Sum Constraints::variable(const Expr& term, Wide value, Role role) {
  const auto [at, is_new] = by_term_.emplace(term, unknowns_.size());
  if (is_new) unknowns_.push_back({term, value, role});
  return {.factors = {{at->second, 1}}};
}

Wide Constraints::value_of(const Sum& sum) const {
  Wide value = sum.constant;
  for (const auto& [variable, factor] : sum.factors) value += factor * unknowns_[variable].value;
  return value;
}

void Constraints::add_zero(const Sum& sum) {
  add_at_most_zero(sum);
  add_at_most_zero(Sum{}.plus(sum, -1));
}

void Constraints::tidy() {
  std::map<std::map<std::size_t, Wide>, Wide> strongest;
  for (const Sum& sum : sums_) {
    if (value_of(sum) > 0) throw NoLemma{};
    if (sum.factors.empty()) continue;
    Wide& constant = strongest.try_emplace(sum.factors, sum.constant).first->second;
    constant = std::max(constant, sum.constant);
  }
  sums_.clear();
  for (const auto& [factors, constant] : strongest) sums_.push_back({factors, constant});
}

/// Tries an equation, then the bounds of the variable, the tightest first, and then its value in the model.
void Constraints::eliminate(std::size_t variable) {
  struct Candidate {
    int rank;
    Wide slack;
    Sum zero;  // the variable minus the term that replaces it
  };
  std::vector<Candidate> candidates{{3, 0, {{{variable, 1}}, -unknowns_[variable].value}}};
  for (const Sum& sum : sums_) {
    const auto own = sum.factors.find(variable);
    if (own == sum.factors.end() || magnitude(own->second) != 1) continue;
    const Sum opposite = Sum{}.plus(sum, -1);
    const bool is_equation = std::ranges::any_of(sums_, [&](const Sum& other) {
      return other.constant == opposite.constant && other.factors == opposite.factors;
    });
    const bool is_lower = own->second < 0;
    candidates.push_back({is_equation ? 0
                          : is_lower  ? 1
                                      : 2,
                          -value_of(sum), is_lower ? opposite : sum});
  }
  std::ranges::stable_sort(candidates, {},
                           [](const Candidate& c) { return std::pair(c.rank, c.slack); });
  for (const Candidate& candidate : candidates) {
    std::vector<Sum> rest = sums_;
    for (Sum& sum : rest)
      if (const auto own = sum.factors.find(variable); own != sum.factors.end())
        sum = sum.plus(candidate.zero, -own->second);
    if (std::ranges::any_of(rest, [&](const Sum& sum) { return value_of(sum) > 0; })) continue;
    sums_ = std::move(rest);
    return tidy();
  }
  throw NoLemma{};
}

Expr Constraints::formula_of(Logic& logic, const Sum& sum) const {
  if (const auto [variable, factor] = *sum.factors.begin();
      sum.factors.size() == 1 && magnitude(factor) == 1) {
    const Expr& term = unknowns_[variable].term;
    if (const Field* f = logic.field_of(term)) {
      const guard::IntRange range = guard::range_of(semantics::number_type(f->type.kind));
      if (factor * (factor > 0 ? range.greatest : range.least) + sum.constant <= 0)
        return logic.yes;
    }
    return factor > 0 ? logic.at_most(term, numeral(logic, -sum.constant))
                      : logic.at_most(numeral(logic, sum.constant), term);
  }
  z3::expr_vector parts(logic.context());
  for (const auto& [variable, factor] : sum.factors)
    parts.push_back(factor == 1 ? unknowns_[variable].term
                                : Expr(numeral(logic, factor) * unknowns_[variable].term));
  return logic.at_most(z3::sum(parts), numeral(logic, -sum.constant));
}

Exprs Constraints::projected(Logic& logic) && {
  tidy();
  for (std::size_t i = unknowns_.size(); i-- > 0;)
    if (unknowns_[i].role == Role::hidden) eliminate(i);
  Exprs all;
  for (const Sum& sum : sums_) all.push_back(formula_of(logic, sum));
  return all;
}

}  // namespace heapsum::unfold
