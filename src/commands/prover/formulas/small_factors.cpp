// SPDX-License-Identifier: Apache-2.0
#include "small_factors.hpp"

#include <set>
#include <vector>

namespace heapsum::prover {

namespace {

bool is_symbolic_product(const Node& node, const Numbers& numbers) {
  const Numbers::Operation* op = numbers.operation_of(node);
  return op != nullptr && op->family == Numbers::Family::binary &&
         op->code == static_cast<int>(syntax::ArithmeticOp::multiply) &&
         !syntax::Type{op->to}.is_floating() && !numbers.terms().is_constant(node.operands[1]);
}

std::vector<Term> products_in(Term condition, const Numbers& numbers) {
  std::vector<Term> products;
  std::set<Term> seen{kNoTerm};
  for (std::vector<Term> waiting{condition}; !waiting.empty();) {
    const Term term = waiting.back();
    waiting.pop_back();
    if (!seen.insert(term).second) continue;
    const Node node = numbers.terms()[term];
    waiting.insert(waiting.end(), node.operands.begin(), node.operands.end());
    for (const Fact& fact : numbers.terms().facts_of(term)) waiting.push_back(fact.formula);
    if (is_symbolic_product(node, numbers)) products.push_back(term);
  }
  return products;
}

/// Says nothing of a product that wraps.
Term fact_of_factor(Term product, std::size_t factor, Wide value, Terms& t) {
  const Node node = t[product];
  const Term exact = t.times(node.operands[1 - factor], value);
  const Term least = t.number(node.sort.range.low), greatest = t.number(node.sort.range.high);
  const Term fits = t.between(least, exact, greatest);
  const Term applies = t.both(t.equal(node.operands[factor], t.number(value)), fits);
  return t.implies(applies, t.equal(product, exact));
}

}  // namespace

Term facts_of_small_factors(Term condition, const Numbers& numbers, Terms& terms) {
  constexpr std::size_t kMostProducts = 8;
  constexpr Wide kGreatestSmallFactor = 10;
  const std::vector<Term> products = products_in(condition, numbers);
  Term all = kTrue;
  if (products.size() > kMostProducts) return all;
  for (const Term product : products)
    for (const std::size_t factor : {0U, 1U})
      for (Wide value = 0; value <= kGreatestSmallFactor; ++value)
        all = terms.both(all, fact_of_factor(product, factor, value, terms));
  return all;
}

}  // namespace heapsum::prover
