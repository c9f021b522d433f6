// SPDX-License-Identifier: Apache-2.0
// Divides a path into independent constraint sets, and copies each into another table with its symbols numbered from 0. The
// numbering keeps their order. So two sets that differ only in their names get the same formulas, and have the same least model.
#pragma once

#include <optional>
#include <vector>

#include <heapsum/guard/oracle.hpp>

#include "question.hpp"

namespace heapsum::solver {

/// Conjuncts that share no symbol with the rest of their path.
struct IndependentSet {
  std::vector<Unknown> unknowns;          // as the path names them, sorted
  std::vector<guard::Formula> conjuncts;  // the copies, oldest first

  /// Returns the name of `unknowns[i]` in the copies.
  [[nodiscard]] Unknown renamed(std::size_t i) const {
    return {unknowns[i].kind(), static_cast<std::uint32_t>(i)};
  }
};

/// Returns nothing if the path has a choice, a float or the conjunct `false`. The time depends on the path's nodes, and not on the
/// size of its table.
std::optional<std::vector<IndependentSet>> independent_sets(const guard::Terms& terms,
                                                            const guard::Path& path,
                                                            guard::Terms& copies);

}  // namespace heapsum::solver
