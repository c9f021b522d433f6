// SPDX-License-Identifier: Apache-2.0
#include <heapsum/guard/trace/substitution.hpp>

namespace heapsum::guard {

Formula comparison_of(Terms& terms, FormulaKind kind, NumberTerm left, NumberTerm right) {
  if (kind == FormulaKind::same) return terms.same(left, right);
  return kind == FormulaKind::less ? terms.less(left, right) : terms.equal(left, right);
}

NumberTerm rebuilt(Terms& terms, const NumberNode& n, Formula condition,
                   std::pair<NumberTerm, NumberTerm> operands) {
  const auto [left, right] = operands;
  switch (operation(n.kind).form) {
    case NumberForm::cases: return terms.if_then_else(condition, left, right);
    case NumberForm::conversion: return terms.convert(left, n.type);
    case NumberForm::unary: return terms.apply(n.kind, left);
    case NumberForm::binary: return terms.apply(n.kind, left, right);
    case NumberForm::leaf: break;
  }
  HS_CHECK(false);
}

Formula Substitution::operator()(Formula f) {
  if (!is_ready(f)) run();
  return image(f);
}

NumberTerm Substitution::operator()(NumberTerm t) {
  if (!is_ready(t)) run();
  return image(t);
}

void Substitution::run() {
  while (!stack_.empty()) {
    const NodeRef n = stack_.back();
    const std::size_t waiting = stack_.size();
    n.is_number ? translate_number(n.index) : translate_formula(n.index);
    if (stack_.size() > waiting) continue;
    stack_.pop_back();
    ++work_;
    if (observer_) observer_(n);
  }
}

Formula Substitution::comparison(FormulaKind kind, NumberTerm left, NumberTerm right) {
  constexpr std::size_t kRecent = 1024;
  recent_.resize(kRecent);
  Comparison& old =
      recent_[(left.node() * 131U + right.node() * 2U + static_cast<unsigned>(kind)) % kRecent];
  if (old.kind != kind || old.left != left || old.right != right)
    old = {kind, left, right, comparison_of(to_, kind, left, right)};
  return old.result;
}

template <typename T>
void Substitution::replace(NodeRef symbol, std::vector<Memo<T>>& memos) {
  const Image found = leaf_(symbol);
  const T value = std::get<T>(found.value);
  if (found.is_final || is_ready(value))
    memos[symbol.index] = {round_, found.is_final ? value : image(value)};
}

void Substitution::translate_formula(std::uint32_t node) {
  const FormulaNode n = from_.node(node);
  Formula result = Formula::from_code(node << 1U);
  if (n.kind == FormulaKind::conjunction) {
    if (!is_ready(n.left_child())) return;
    result = image(n.left_child());
    if (!result.is_false() && !is_ready(n.right_child())) return;
    if (!result.is_false()) result = to_.both(result, image(n.right_child()));
  } else if (compares(n.kind)) {
    const bool has_left = is_ready(n.left);
    if (!is_ready(n.right) || !has_left) return;
    if (&from_ != &to_ || image(n.left) != n.left || image(n.right) != n.right)
      result = comparison(n.kind, image(n.left), image(n.right));
  } else {
    return replace({false, node}, formulas_);
  }
  formulas_[node] = {round_, result};
}

void Substitution::translate_number(std::uint32_t node) {
  const NumberNode n = from_.number_node(node);
  if (n.kind == NumberKind::symbol) return replace({true, node}, numbers_);
  if (!is_ready(n.condition) || !is_ready(n.left) || !is_ready(n.right)) return;
  const std::pair operands{image(n.left), image(n.right)};
  const bool stays =
      &from_ == &to_ && operands == std::pair{n.left, n.right} && image(n.condition) == n.condition;
  numbers_[node] = {
      round_, stays ? from_.number_term(node) : rebuilt(to_, n, image(n.condition), operands)};
}

bool Substitution::is_ready(Formula f) {
  if (f.is_constant()) return true;
  if (f.node() >= formulas_.size()) formulas_.resize(from_.size());
  if (formulas_[f.node()].round == round_) return true;
  stack_.push_back({false, f.node()});
  return false;
}

bool Substitution::is_ready(NumberTerm t) {
  if (t.is_literal()) return true;
  if (t.node() >= numbers_.size()) numbers_.resize(from_.number_count());
  if (numbers_[t.node()].round == round_) return true;
  stack_.push_back({true, t.node()});
  return false;
}

Formula Substitution::image(Formula f) const {
  if (f.is_constant()) return f;
  return f.negated() ? !formulas_[f.node()].image : formulas_[f.node()].image;
}

NumberTerm Substitution::image(NumberTerm t) const {
  return t.is_literal() ? t : numbers_[t.node()].image;
}

}  // namespace heapsum::guard
