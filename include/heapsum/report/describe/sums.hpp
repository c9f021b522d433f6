// SPDX-License-Identifier: Apache-2.0
// Integer terms as sums: `-1 + (x + -1)` is x and -2. Arithmetic wraps around, so a sum equals its term on every input.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include <heapsum/guard/formula.hpp>

namespace heapsum::report {

struct Sum {
  struct Part {
    guard::NumberTerm term;  // it is not a sum itself
    std::int64_t times = 1;  // never 0
  };
  std::vector<Part> parts{};  // from left to right
  std::int64_t constant = 0;
  guard::NumberType width = guard::NumberType::int32;
  std::size_t operands = 0;  // of the terms that it was made of, without literal zeros

  [[nodiscard]] Sum negated() const;
  /// True if it has fewer operands than those terms.
  [[nodiscard]] bool is_shorter() const {
    return parts.size() + (constant != 0 ? 1 : 0) < operands;
  }
};

/// True for an addition or subtraction of integers.
bool is_sum(const guard::Terms& terms, guard::NumberTerm t);
/// Returns `t - minus`, for integers. Returns nothing if that is too large to be read as one sum.
std::optional<Sum> sum_of(const guard::Terms& terms, guard::NumberTerm t,
                          guard::NumberTerm minus = {});
/// True if the formula compares two sums whose operands cancel, and so holds on every input.
bool holds_by_cancelling(const guard::Terms& terms, guard::Formula f);

}  // namespace heapsum::report
