// SPDX-License-Identifier: Apache-2.0
// The evidence about one subject, and the only rule that derives a verdict of `equiv` from it.
//
// The order of evidence does not matter, and an empty table is inconclusive. See docs/decisions/0028-one-table-of-evidence.md.
#pragma once

#include <algorithm>

#include <heapsum/findings/equivalence.hpp>

namespace heapsum::equiv {

/// What a comparison has left out: nothing, only inputs beyond a bound that the user accepts or does not accept, or anything else.
enum class Gap : std::uint8_t { none, accepted, bound, open };

/// The fields up to `states` are those of report::MethodEquivalence.
struct Table {
  std::string entry{};
  report::PlaceInSource where{};
  std::vector<std::string> reasons{};
  report::Options options{};
  std::uint64_t pairs = 0;
  std::vector<report::VersionDifference> differences{};
  report::EquivProof proof = report::EquivProof::paths;
  std::optional<report::StateSearch> states{};
  bool is_compared = false;        // a search or a proof covers all inputs, except for the gap
  Gap gap = Gap::none;             // the widest
  bool counts_only_calls = false;  // a difference needs a plain input

  void add_gap(Gap kind) { gap = std::max(gap, kind); }
  void add_reason(const std::string& reason, Gap kind = Gap::open);
  void add_gaps_of(const Table& other);

  [[nodiscard]] report::EquivVerdict verdict() const;
  [[nodiscard]] report::MethodEquivalence reported() const;
};

/// A caller can write the input down: it has no null argument, no state of the program's objects and no static state.
bool has_plain_input(const report::VersionDifference& difference);

}  // namespace heapsum::equiv
