// SPDX-License-Identifier: Apache-2.0
// An interval for each integer term, from the comparisons that were added. It is sound and far from complete: each comparison
// narrows its own two sides once. What it says holds on every input that satisfies those comparisons.
#pragma once

#include <cstdint>
#include <optional>

#include <heapsum/report/describe/journal.hpp>
#include <heapsum/report/describe/sums.hpp>

namespace heapsum::report {

class Ranges {
 public:
  Ranges(const guard::Terms& terms, Journal& journal)
      : terms_(terms), ranges_(journal), truths_(journal) {}

  /// Takes the formula for true.
  void add(guard::Formula f);
  [[nodiscard]] bool was_added(guard::Formula f) const {
    return truths_.contains(f.node()) && value(f) == true;
  }
  [[nodiscard]] guard::IntRange of(guard::NumberTerm t) const;
  /// Returns the truth of a formula that was added, or of a comparison that the intervals decide.
  [[nodiscard]] std::optional<bool> value(guard::Formula f) const;
  /// Returns the sum without wrap-around, if it has none.
  [[nodiscard]] std::optional<guard::IntRange> without_overflow(const Sum& sum) const;

 private:
  [[nodiscard]] guard::IntRange noted(guard::NumberTerm t) const;
  [[nodiscard]] guard::IntRange of_part(guard::NumberTerm t) const;
  void narrow(guard::NumberTerm t, guard::IntRange to);
  void exclude(guard::NumberTerm t, guard::IntRange other);

  const guard::Terms& terms_;
  JournaledMap<std::uint32_t, guard::IntRange> ranges_;  // by node
  JournaledMap<std::uint32_t, bool> truths_;             // by node
};

}  // namespace heapsum::report
