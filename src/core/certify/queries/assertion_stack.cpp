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
    forget_terms_from(scopes_[kept].second);
    scopes_.resize(kept);
  }
  for (const Term formula : formulas.subspan(kept)) {
    push();
    scopes_.emplace_back(kUnfinished, defined_.size());
    introduce(formula);
    assume(formula);
    scopes_.back().first = formula;
  }
}

void AssertionStack::forget_terms_from(std::size_t count) {
  for (; defined_.size() > count; defined_.pop_back()) is_defined_[defined_.back()] = false;
}

std::size_t AssertionStack::begin_scope() {
  push();
  return defined_.size();
}

void AssertionStack::end_scope(std::size_t begun) {
  pop(1);
  forget_terms_from(begun);
}

void AssertionStack::introduce(Term root) {
  std::vector<Term> axioms;
  const auto define_one = [&](Term t) {
    define(t);
    defined_.push_back(t);
    is_defined_[t] = true;
    if (const Term axiom = words_.axiom(t); axiom != kTrue) axioms.push_back(axiom);
  };
  const auto is_done = [&](Term t) -> bool {
    if (!is_defined_[t] && is_opaque(t)) define_one(t);
    return is_defined_[t];
  };
  const auto define_all = [&](Term top) {
    if (top >= is_defined_.size()) is_defined_.resize(top + 1);
    post_order(words_.terms, top, is_done, define_one);
  };
  define_all(root);
  while (!axioms.empty()) {
    const Term axiom = axioms.back();
    axioms.pop_back();
    define_all(axiom);
    add(axiom);
  }
}

std::string smt_text(const TermTable& terms, const Node& node, std::vector<std::string> operands) {
  const guard::NumberType type = node.operands.empty() ? node.type : terms.width(node.operands[0]);
  auto text = report::smt::applied(node, type, std::move(operands));
  if (!text) throw Undecided("SMT-LIB cannot express " + text.error());
  return std::move(text).value();
}

}  // namespace heapsum::certify
