// SPDX-License-Identifier: Apache-2.0
// A path condition as a disjunction of conjunctions of literals, for paths that stand for few lazy paths.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include <heapsum/guard/oracle.hpp>

namespace heapsum::solver {

struct PickLiteral {
  guard::ChoiceId choice{};
  std::uint32_t value = 0;
  bool holds = true;
  bool operator==(const PickLiteral&) const = default;
};

/// A conjunction, with its literals in the order in which the path decided them.
struct PathCase {
  std::vector<PickLiteral> picks;
  std::vector<guard::Formula> tests;  // booleans, and comparisons without cases
  bool operator==(const PathCase&) const = default;
};

struct PathCases {
  guard::Terms terms;  // of the tests; the symbols are those of the path
  std::vector<PathCase> cases;
};

/// A listed choice is part of the input only where one of its guards holds.
using ChoiceGuards = std::multimap<guard::ChoiceId, guard::Formula>;

/// Returns cases whose disjunction is the path, without picks that are not part of the input, or nothing if there are too
/// many. The result depends on the path alone.
std::optional<PathCases> cases_of(const guard::Terms& terms, const guard::Path& path,
                                  const ChoiceGuards& guards = {});

}  // namespace heapsum::solver
