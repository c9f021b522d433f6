// SPDX-License-Identifier: Apache-2.0
// Models that are worth a look before Z3 is asked: each unknown gets what programs like, and what is in the
// question's own literals or beside it; all ways of combining them, as far as they are not too many.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include <heapsum/guard/model.hpp>

#include "question.hpp"

namespace heapsum::solver {

class Guesses {
 public:
  /// `q` outlives it.
  Guesses(const guard::Terms& terms, const Question& q);
  /// Null: there are no more.
  guard::ModelPtr next();
  /// What it tries for the unknown, a number.
  [[nodiscard]] const std::vector<std::int64_t>& candidates(Unknown u) const;
  /// Returns the model with all bits set in each symbol that masks several terms, or nothing if there is no such symbol.
  /// A mask hides least that way, so tests such as (a & m) < (b & m) become tests on a and b.
  [[nodiscard]] std::optional<guard::Model> with_open_masks(guard::Model model) const;

 private:
  void read_literals(const guard::Terms& terms);
  void add_literal(guard::NumberTerm literal);

  const Question* question_;
  std::vector<std::int64_t> integers_, floats_, doubles_;  // the latter by their bits
  std::vector<std::size_t> at_;                            // by unknown: which candidate is next
  std::map<std::uint32_t, int> masks_;  // by symbol: of how many terms x & y it is an operand
  std::size_t made_ = 0;
};

}  // namespace heapsum::solver
