// SPDX-License-Identifier: Apache-2.0
// --inputs built: the search of states on both versions of each class (docs/reference/java-commands.md).
#pragma once

#include "java/pooled.hpp"
#include "rows.hpp"

namespace heapsum::equiv {

struct BuiltRows {
  std::vector<Row> rows{};  // one for each class
  std::vector<TestByCalls> tests{};
  report::Grounds grounds{};
  std::vector<std::string> notes{};
  /// Each pair that has closed was also walked without its facts, and no caller was seen to tell its versions apart.
  bool hold_without_facts = true;
  bool has_helpers = false;  // some methods that are not private ran only within public calls
};

/// Skips the classes in which calls have shown a difference. Takes the edits that have run out of Versions::changed.
BuiltRows compare_built(Versions& versions, const Pooled& pooled, const Settings& settings,
                        VersionPools& pools, const std::function<void(const Row&)>& on_row = {});

}  // namespace heapsum::equiv
