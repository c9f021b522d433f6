// SPDX-License-Identifier: Apache-2.0
#include "queries/assertion_stack.hpp"

#include <heapsum/report/smt_terms.hpp>

namespace heapsum::certify {

void AssertionStack::move_to(std::span<const Term> formulas) {
  constexpr Term kUnfinished = ~Term{0};  // the next call pops a scope that an exception has left
  std::size_t kept = 0;
  while (kept < std::min(scopes_.size(), formulas.size()) && scopes_[kept].first == formulas[kept])
    ++kept;
  if (kept < scopes_.size()) {
    pop(scopes_.size() - kept);
    for (; defined_.size() > scopes_[kept].second; defined_.pop_back())
      is_defined_[defined_.back()] = false;
    scopes_.resize(kept);
  }
  for (const Term formula : formulas.subspan(kept)) {
    push();
    scopes_.emplace_back(kUnfinished, defined_.size());
    add_with_axioms(formula);
    scopes_.back().first = formula;
  }
}

void AssertionStack::add_with_axioms(Term formula) {
  std::vector<Term> pending{formula};
  const auto introduce = [&](Term t) {
    define(t);
    defined_.push_back(t);
    is_defined_[t] = true;
    if (const Term axiom = words_.axiom(t); axiom != kTrue) pending.push_back(axiom);
  };
  while (!pending.empty()) {
    const Term next = pending.back();
    pending.pop_back();
    if (next >= is_defined_.size()) is_defined_.resize(next + 1);
    post_order(
        words_.terms, next, [&](Term t) -> bool { return is_defined_[t]; }, introduce);
    add(next);
  }
}

std::string smt_text(const TermTable& terms, const Node& node, std::vector<std::string> operands) {
  const guard::NumberType type = node.operands.empty() ? node.type : terms.width(node.operands[0]);
  auto text = report::smt::applied(node, type, std::move(operands));
  if (!text) throw Undecided("SMT-LIB cannot express " + text.error());
  return std::move(text).value();
}

}  // namespace heapsum::certify
