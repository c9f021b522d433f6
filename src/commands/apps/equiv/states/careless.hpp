// SPDX-License-Identifier: Apache-2.0
// Walks a pair that has passed once more, without each of the facts and bounds that keep its caller careful.
#pragma once

#include "java/pooled.hpp"

namespace heapsum::equiv {

struct CarelessWalks {
  bool have_run = false;  // up to their limit on work, and on an object
  /// At most one for each liberty. One without a liberty is that of a careful caller.
  std::map<jvm::Liberty, ShownByCalls> differences{};
};

struct PassedPair {
  const Versions& versions;
  const Settings& settings;
  std::string of{};
  std::set<jvm::Liberty> known{};  // the search has shown a difference for these
};

CarelessWalks walk_carelessly(const PassedPair& pair, VersionPools& pools,
                              const cage::Patience& patience);

/// Returns the note with the calls, and with the fact that excludes them.
std::string note_on(jvm::Liberty liberty, const report::VersionDifference& difference);

}  // namespace heapsum::equiv
