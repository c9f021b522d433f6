// SPDX-License-Identifier: Apache-2.0
#include "bits/circuit.hpp"

#include <algorithm>

namespace heapsum::solver::bits {

Word word_of(std::int64_t n) {
  Word w;
  for (; n != 0 && n != -1; n >>= 1) w.push_back((n & 1) != 0 ? kOne : kZero);
  w.push_back(n != 0 ? kOne : kZero);
  return w;
}

Word cut(Word w, std::size_t width) {
  while (w.size() > width || (w.size() > 1 && w.back() == w[w.size() - 2])) w.pop_back();
  return w;
}

std::size_t Circuit::GateHash::operator()(const Gate& gate) const {
  std::size_t hash = 0;
  for (const int literal : gate) hash = hash * 1'000'003 + static_cast<unsigned>(literal);
  return hash;
}

int Circuit::both(int a, int b) {
  if (a == kZero || b == kZero || a == -b) return kZero;
  if (a == kOne || a == b) return b;
  if (b == kOne) return a;
  int& out = gates_[{std::min(a, b), std::max(a, b), kZero}];
  if (out != 0) return out;
  out = solver_.fresh();
  solver_.clause({-out, a});
  solver_.clause({-out, b});
  solver_.clause({out, -a, -b});
  return out;
}

int Circuit::select(int condition, int a, int b) {
  if (condition < 0) return select(-condition, b, a);
  if (condition == kOne || a == b) return a;
  if (a < 0) return -select(condition, -a, -b);
  if (a == kOne || a == condition) return either(condition, b);
  if (b == kZero || b == condition) return both(condition, a);
  if (b == kOne || b == -condition) return either(-condition, a);
  if (a == -b && a < condition) return select(a, condition, -condition);
  int& out = gates_[{condition, a, b}];
  if (out != 0) return out;
  out = solver_.fresh();
  for (const int sign : {1, -1}) {
    solver_.clause({sign * out, -condition, -sign * a});
    solver_.clause({sign * out, condition, -sign * b});
    if (a != -b) solver_.clause({sign * out, -sign * a, -sign * b});
  }
  return out;
}

/// It begins at the sign, so that comparisons with small numbers share most gates.
int Circuit::equal(const Word& a, const Word& b) {
  int all = kOne;
  for (std::size_t i = std::max(a.size(), b.size()); i-- > 0;)
    all = both(all, -differ(bit(a, i), bit(b, i)));
  return all;
}

int Circuit::less(const Word& a, const Word& b) {
  int is_less = both(a.back(), -b.back()), is_equal = -differ(a.back(), b.back());
  for (std::size_t i = std::max(a.size(), b.size()) - 1; i-- > 0;) {
    is_less = either(is_less, both(is_equal, both(-bit(a, i), bit(b, i))));
    if (i > 0) is_equal = both(is_equal, -differ(bit(a, i), bit(b, i)));
  }
  return is_less;
}

Word Circuit::select(int condition, const Word& a, const Word& b) {
  Word w(std::max(a.size(), b.size()));
  for (std::size_t i = 0; i < w.size(); ++i) w[i] = select(condition, bit(a, i), bit(b, i));
  return w;
}

Word Circuit::sum(const Word& a, const Word& b, std::size_t width, int carry) {
  Word w(std::min(width, std::max(a.size(), b.size()) + 1));
  for (std::size_t i = 0; i < w.size(); ++i) {
    const int half = differ(bit(a, i), bit(b, i));
    w[i] = differ(half, carry);
    const int simpler = std::abs(bit(a, i)) == kOne ? bit(a, i) : bit(b, i);
    if (i + 1 < w.size())
      carry = carry == kZero ? both(bit(a, i), bit(b, i)) : select(half, carry, simpler);
  }
  return cut(std::move(w), width);
}

Word Circuit::difference(const Word& a, Word b, std::size_t width) {
  for (int& literal : b) literal = -literal;
  return sum(a, b, width, kOne);
}

Word Circuit::product(const Word& a, const Word& b, std::size_t width) {
  Word all{kZero}, shifted = b;
  for (std::size_t i = 0; i < a.size(); ++i, shifted.insert(shifted.begin(), kZero)) {
    if (a[i] == kZero) continue;
    const Word row = select(a[i], cut(shifted, width), Word{kZero});
    all = i + 1 < a.size() ? sum(all, row, width) : difference(all, row, width);
  }
  return all;
}

Word Circuit::negated_if(int condition, const Word& a) {
  return condition == kZero ? a : select(condition, difference({kZero}, a, a.size() + 1), a);
}

std::pair<Word, Word> Circuit::divided(const Word& a, const Word& by) {
  const Word magnitude = negated_if(a.back(), a);
  Word quotient(a.size() + 1, kZero), rest{kZero};
  for (std::size_t i = a.size(); i-- > 0;) {
    rest.insert(rest.begin(), bit(magnitude, i));
    const Word lower = difference(rest, by, by.size() + 1);
    quotient[i] = -lower.back();
    rest = select(quotient[i], lower, rest);
    rest.resize(by.size() - 1, kZero);
    rest.push_back(kZero);
  }
  return {negated_if(a.back(), quotient), negated_if(a.back(), rest)};
}

}  // namespace heapsum::solver::bits
