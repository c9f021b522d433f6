// SPDX-License-Identifier: Apache-2.0
// Random walks on both versions, and the subjects that their differences belong to.
#pragma once

#include "pooled.hpp"

namespace heapsum::equiv {

struct WalkedVersions {
  const Versions& versions;
  const Settings& settings;
  VersionPool &before, &after;
  const calls::Hints& hints;
  const jvm::WalkRestrictions& restrictions;
  /// Gets each difference as soon as it is confirmed, with the likeliest subject.
  std::function<void(std::size_t, ShownByCalls)> on_difference;
  /// Gets each subject that needs an object of a class which no walk could build.
  std::function<void(std::size_t)> on_unbuilt;
  EditReach& reach;
};

/// Returns a wish for the differences that count, which is aimed at the edit.
jvm::WalkWish aimed_walks(const Versions& versions, const Settings& settings, callers::Api& api,
                          const std::string& of_class);
/// Returns the difference in the last call of a walk, if it repeats in varied surroundings.
std::optional<ShownByCalls> confirmed_walk(const calls::Sequence& walk, VersionPool& before,
                                           VersionPool& after, const cage::Patience& patience);

/// Each turn has walks of its own. A later one takes only the classes of EditReach::unfinished.
struct WalkTurn {
  task::Work work = 0;
  std::uint32_t number = 0;
};

/// Walks these top-level classes, of which the first get the most work.
void walk_both(const WalkedVersions& both, const std::vector<std::string>& classes, WalkTurn turn,
               const cage::Patience& patience);

}  // namespace heapsum::equiv
