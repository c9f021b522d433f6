// SPDX-License-Identifier: Apache-2.0
// Classifies formulas by the reasoning that their numbers need: orders, differences, or more.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include <heapsum/guard/walk.hpp>

#include "question.hpp"

namespace heapsum::solver {

/// A term of 32 bits that is another one and a known number, around which it wraps: x + 1, x - 1.
struct SumWithKnown {
  guard::NumberTerm term;
  std::int64_t known = 0;
};
std::optional<SumWithKnown> sum_with_known(const guard::Terms& terms, guard::NumberTerm t);

/// Each includes the ones before it.
enum class Reasoning : std::uint8_t {
  orders,       // x + 1 < y, of 32 bits, with any cases
  differences,  // x - y < 2
  arithmetic    // other sums, products, bits, conversions, 64 bits, floats
};

class Arithmetic {
 public:
  explicit Arithmetic(const guard::Terms& terms) : terms_(&terms) {}

  Reasoning needed(guard::Formula f);
  Reasoning needed(const Question& q);

 private:
  /// Of a term: how many unknowns are left in the worst of its cases. Of a formula it is `none`.
  enum class Unknowns : std::uint8_t { not_yet, none, one, two };
  struct Class {
    Unknowns unknowns = Unknowns::not_yet;
    Reasoning reasoning = Reasoning::orders;
  };
  Class& slot(guard::NodeRef n) { return n.is_number ? numbers_[n.index] : formulas_[n.index]; }
  [[nodiscard]] Unknowns unknowns_of(guard::NumberTerm t) const;
  [[nodiscard]] Class of_number(std::uint32_t node) const;
  [[nodiscard]] Class of_formula(std::uint32_t node) const;

  const guard::Terms* terms_;
  std::vector<Class> formulas_, numbers_;
  std::vector<guard::NodeRef> stack_;
};

}  // namespace heapsum::solver
