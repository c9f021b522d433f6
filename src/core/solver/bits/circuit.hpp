// SPDX-License-Identifier: Apache-2.0
// Gates and two's complement arithmetic as clauses of a SAT solver. Constants are folded, and equal gates are shared.
#pragma once

#include <array>
#include <cstdint>
#include <unordered_map>
#include <utility>
#include <vector>

#include "sat/cdcl.hpp"

namespace heapsum::solver::bits {

/// Literals, the lowest bit first. The last is the sign, and stands for all higher bits too.
using Word = std::vector<int>;

inline constexpr int kOne = 1, kZero = -1;

inline int bit(const Word& w, std::size_t i) { return i < w.size() ? w[i] : w.back(); }
Word word_of(std::int64_t n);
/// Returns the low bits, without repeated signs.
Word cut(Word w, std::size_t width);

class Circuit {
 public:
  Circuit() { solver_.clause({solver_.fresh()}); }
  Cdcl& solver() { return solver_; }

  int both(int a, int b);
  int either(int a, int b) { return -both(-a, -b); }
  int select(int condition, int a, int b);
  int differ(int a, int b) { return select(a, -b, b); }

  int equal(const Word& a, const Word& b);
  int less(const Word& a, const Word& b);
  Word select(int condition, const Word& a, const Word& b);
  // These wrap at the width.
  Word sum(const Word& a, const Word& b, std::size_t width, int carry = kZero);
  Word difference(const Word& a, Word b, std::size_t width);
  Word product(const Word& a, const Word& b, std::size_t width);
  // These are exact.
  Word negated_if(int condition, const Word& a);
  /// Returns the quotient and the remainder, as Java does. The divisor must be positive.
  std::pair<Word, Word> divided(const Word& a, const Word& by);

 private:
  using Gate = std::array<int, 3>;  // the operands of a select
  struct GateHash {
    std::size_t operator()(const Gate& gate) const;
  };

  Cdcl solver_;
  std::unordered_map<Gate, int, GateHash> gates_;
};

}  // namespace heapsum::solver::bits
