// SPDX-License-Identifier: Apache-2.0
// Recognizes a fact that only restricts some values of a choice, such as "a reference picks an alias only if that object exists".
// Until a row is split on the values of that choice, it has a model of the fact and need not be split for it.
#pragma once

#include <optional>
#include <vector>

#include "table/truths.hpp"

namespace heapsum::solver::table {

struct Restriction {
  guard::Formula fact{};
  guard::ChoiceId choice{};
  /// The largest value with which the fact holds in every live row. It also holds with the value 0.
  std::uint32_t free_value = 0;
  /// Each clause is ¬((when ∧ pick) ∧ absent). These parts only guide the splitting.
  guard::Formula when = guard::yes();
  std::vector<guard::Formula> absent{};
};

/// Returns nothing unless the fact is open in some row, and restricts a choice on which no row was split.
std::optional<Restriction> restriction_of(const guard::Terms& terms, const Rows& rows,
                                          Truths& truths, guard::Formula fact);

}  // namespace heapsum::solver::table
