// SPDX-License-Identifier: Apache-2.0
#include "bits/blaster.hpp"

#include <algorithm>
#include <bit>

#include <heapsum/base/check.hpp>

namespace heapsum::solver::bits {

namespace {

using guard::NumberKind;

/// Returns the low bits as a number that is not negative.
Word without_sign(Word w, std::size_t width) {
  w.resize(width, w.back());
  w.push_back(kZero);
  return w;
}

Word shifted(NumberKind kind, Word w, std::int64_t distance, std::size_t width) {
  if (kind == NumberKind::shift_unsigned) w = without_sign(std::move(w), width);
  if (kind == NumberKind::shift_left)
    w.insert(w.begin(), static_cast<std::size_t>(distance), kZero);
  else
    w.erase(w.begin(), w.begin() + std::min(distance, std::ssize(w) - 1));
  return w;
}

}  // namespace

bool has_circuit(const guard::Terms& terms, guard::NodeRef n) {
  if (!n.is_number) return true;
  const guard::NumberNode& node = terms.number_node(n.index);
  if (guard::is_float(node.type)) return false;
  switch (node.kind) {
    case NumberKind::multiply: return node.left.is_literal();
    case NumberKind::divide:
    case NumberKind::remainder:
    case NumberKind::shift_left:
    case NumberKind::shift_right:
    case NumberKind::shift_unsigned: return node.right.is_literal() && node.right.value() > 0;
    case NumberKind::square_root:
    case NumberKind::bit_cast: return false;
    case NumberKind::symbol:
    case NumberKind::add:
    case NumberKind::subtract:
    case NumberKind::if_then_else:
    case NumberKind::bit_and:
    case NumberKind::bit_or:
    case NumberKind::bit_xor:
    case NumberKind::convert:
    case NumberKind::absolute: break;
  }
  return true;
}

void Blaster::add(guard::NodeRef n) {
  if (n.is_number ? numbers_.contains(n.index) : formulas_.contains(n.index)) return;
  if (!n.is_number) return void(formulas_.emplace(n.index, of(terms_.node(n.index))));
  const auto [least, greatest] = terms_.range(terms_.number_term(n.index));
  const std::size_t width = std::max(word_of(least).size(), word_of(greatest).size());
  const std::optional<LinearForm> form = cancelled(terms_, terms_.number_term(n.index));
  Word w = form ? sum(form->plus, form->constant, width) : of(terms_.number_node(n.index), width);
  if (form) w = circuit_.difference(w, sum(form->minus, 0, width), width);
  numbers_.emplace(n.index, cut(least >= 0 ? without_sign(std::move(w), width - 1) : w, width));
}

int Blaster::literal(guard::Formula f) const {
  return formulas_.at(f.node()) * (f.negated() ? -1 : 1);
}

Word Blaster::word(guard::NumberTerm t) const {
  return t.is_literal() ? word_of(t.value()) : numbers_.at(t.node());
}

const Word& Blaster::word(Unknown u) {
  Word& w = unknowns_[u.code()];
  if (!w.empty()) return w;
  if (u.kind() == UnknownKind::choice)
    w.resize(std::bit_width(terms_.values(guard::ChoiceId(std::size_t{u.index()})) - 1));
  else
    w.resize(u.is_number() ? bits_of(u.type()) : 1);
  for (int& one : w) one = circuit_.solver().fresh();
  if (!u.is_number() || u.kind() == UnknownKind::uint16) w.push_back(kZero);
  return w;
}

int Blaster::of(const guard::FormulaNode& n) {
  using Kind = guard::FormulaKind;
  switch (n.kind) {
    case Kind::truth: return kOne;
    case Kind::symbol: return word(Unknown(UnknownKind::boolean, n.a))[0];
    case Kind::conjunction: return circuit_.both(literal(n.left_child()), literal(n.right_child()));
    case Kind::less: return circuit_.less(word(n.left), word(n.right));
    case Kind::same:
    case Kind::equal: return equation(n.left, n.right);
    case Kind::pick: break;
  }
  const Word& choice = word(Unknown(UnknownKind::choice, n.a));
  const bool is_last = n.b + 1 == terms_.values(guard::ChoiceId(std::size_t{n.a}));
  return is_last ? -circuit_.less(choice, word_of(n.b)) : circuit_.equal(choice, word_of(n.b));
}

int Blaster::equation(guard::NumberTerm a, guard::NumberTerm b) {
  const std::optional<LinearForm> form = cancelled(terms_, a, b);
  if (!form) return circuit_.equal(word(a), word(b));
  const Word plus = sum(form->plus, form->constant, bits_of(a.width()));
  return circuit_.equal(plus, sum(form->minus, 0, bits_of(a.width())));
}

Word Blaster::sum(std::span<const LinearForm::Summand> summands, std::int64_t constant,
                  std::size_t width) {
  Word all = cut(word_of(constant), width);
  for (const auto& [term, factor] : summands)
    all = circuit_.sum(
        all, factor == 1 ? word(term) : circuit_.product(word_of(factor), word(term), width),
        width);
  return all;
}

Word Blaster::bitwise(const Word& a, const Word& b, int (Circuit::*gate)(int, int)) {
  Word w(std::max(a.size(), b.size()));
  for (std::size_t i = 0; i < w.size(); ++i) w[i] = (circuit_.*gate)(bit(a, i), bit(b, i));
  return w;
}

/// Only the bits within the width need to be right.
Word Blaster::of(const guard::NumberNode& n, std::size_t width) {
  const Word a = word(n.left), b = word(n.right);
  switch (n.kind) {
    case NumberKind::symbol:
      return word(Unknown(guard::NumberSymbol(std::size_t{n.symbol}), n.type));
    case NumberKind::if_then_else: return circuit_.select(literal(n.condition), a, b);
    case NumberKind::add: return circuit_.sum(a, b, width);
    case NumberKind::subtract: return circuit_.difference(a, b, width);
    case NumberKind::multiply: return circuit_.product(a, b, width);
    case NumberKind::divide: return circuit_.divided(a, b).first;
    case NumberKind::remainder: return circuit_.divided(a, b).second;
    case NumberKind::bit_and: return bitwise(a, b, &Circuit::both);
    case NumberKind::bit_or: return bitwise(a, b, &Circuit::either);
    case NumberKind::bit_xor: return bitwise(a, b, &Circuit::differ);
    case NumberKind::shift_left:
    case NumberKind::shift_right:
    case NumberKind::shift_unsigned: return shifted(n.kind, a, n.right.value(), bits_of(n.type));
    case NumberKind::convert: return cut(a, width);
    case NumberKind::absolute: return circuit_.negated_if(a.back(), a);
    case NumberKind::square_root:
    case NumberKind::bit_cast: break;
  }
  HS_CHECK(false);
}

}  // namespace heapsum::solver::bits
