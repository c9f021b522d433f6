// SPDX-License-Identifier: Apache-2.0
#include "substitution.hpp"

#include <algorithm>
#include <unordered_set>

namespace heapsum::prover {

Substitution::Substitution(Terms& terms, const Pairs& pairs) : t_(terms) {
  for (const auto& [from, to] : pairs) {
    known_.emplace(from, to);
    const Node old = t_[from];
    oldest_ = std::min(oldest_, old.time);
    if (old.sort.is_bool) continue;
    const Term low = t_.number(old.sort.range.low), high = t_.number(old.sort.range.high);
    fits_ = t_.both(fits_, t_.between(low, to, high));
    if (old.sort.is_nonzero) fits_ = t_.both(fits_, t_.no(t_.equal(to, kZero)));
  }
}

Term Substitution::operator()(Term t) {
  if (t == kNoTerm) return t;
  const Node node = t_[t];
  if (node.time < oldest_) return t;
  if (const auto at = known_.find(t); at != known_.end()) return at->second;
  std::array operands = node.operands;
  for (Term& operand : operands) operand = (*this)(operand);
  const Term result = operands == node.operands ? t : rebuilt(node, operands);
  known_.emplace(t, result);
  if (result != t)
    for (const Fact& fact : std::vector(t_.facts_of(t)))
      t_.add_fact(result, {t_.implies(fits_, (*this)(fact.formula)), fact.guess});
  return result;
}

Term Substitution::rebuilt(const Node& node, const std::array<Term, 3>& operands) {
  const auto [a, b, c] = operands;
  switch (node.op) {
    case Op::apply: return t_.apply(Symbol(static_cast<std::size_t>(node.constant)), operands);
    case Op::negation: return t_.no(a);
    case Op::conjunction: return t_.both(a, b);
    case Op::choice: return t_.choice(a, b, c);
    case Op::equal: return t_.equal(a, b);
    case Op::at_most: return t_.at_most(a, b);
    case Op::sum: return t_.sum(a, b);
    case Op::product: return t_.times(a, node.constant);
    case Op::floor: return t_.floor(a, node.constant);
    case Op::truth:
    case Op::number:
    case Op::object: break;
  }
  std::unreachable();
}

std::vector<Term> subterms(const Terms& terms, Term whole, Time since) {
  std::vector<Term> all;
  std::unordered_set<Term> seen{kNoTerm};
  for (std::vector waiting{whole}; !waiting.empty();) {
    const Term next = waiting.back();
    waiting.pop_back();
    if (!seen.insert(next).second || terms[next].time < since) continue;
    all.push_back(next);
    waiting.append_range(terms[next].operands);
  }
  return all;
}

bool occurs_in(const Terms& terms, Term part, Term whole) {
  return std::ranges::contains(subterms(terms, whole, terms[part].time), part);
}

std::vector<Term> conjuncts_of(const Terms& terms, Term formula) {
  std::vector<Term> all;
  std::unordered_set<Term> seen{kTrue};
  for (std::vector waiting{formula}; !waiting.empty();) {
    const Term next = waiting.back();
    waiting.pop_back();
    if (!seen.insert(next).second) continue;
    if (const Node node = terms[next]; node.op == Op::conjunction)
      waiting.insert(waiting.end(), {node.operands[0], node.operands[1]});
    else
      all.push_back(next);
  }
  std::ranges::sort(all);
  return all;
}

}  // namespace heapsum::prover
