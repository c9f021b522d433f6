// SPDX-License-Identifier: Apache-2.0
// Decides conjunctions of x < y, x = y and their negations over at most 64 integer symbols, by the transitive closure of ≤. Every
// integer type has 64 values, so only a cycle can refute them. Sorting and searching ask little else, once for each case of aliases.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <vector>

#include "aliases/workspace.hpp"

namespace heapsum::solver::aliases {

class SymbolOrders {
 public:
  explicit SymbolOrders(const guard::Terms& terms) : terms_(terms) {}

  /// Starts with the empty conjunction.
  void begin();
  /// Returns false if the conjunct has another form, or needs a 65th symbol.
  bool add(Formula f, Why why);
  /// Returns the reasons for the conjuncts on a cycle that refutes them.
  std::optional<Why> conflict();

 private:
  enum class Relation : std::uint8_t { less, at_most, equal, unequal };
  struct Comparison {
    std::uint32_t low, high;
    Relation relation;
    Why why;
  };

  std::optional<std::uint32_t> index_of(guard::NumberTerm t);
  [[nodiscard]] bool reaches(std::uint32_t low, std::uint32_t high) const {
    return (at_least_[low] >> high & 1U) != 0;
  }

  const guard::Terms& terms_;
  std::vector<Comparison> comparisons_;
  std::vector<std::uint32_t> symbols_;        // by index
  std::vector<std::uint8_t> indices_;         // by symbol; valid if `symbols_` agrees
  std::array<std::uint64_t, 64> at_least_{};  // by index: the symbols that are no less
};

}  // namespace heapsum::solver::aliases
