// SPDX-License-Identifier: Apache-2.0
// What has run in a search, what has stood in its way, and what it has left out on purpose.
#pragma once

#include "frontier.hpp"

namespace heapsum::closure {

struct Findings {
  std::vector<Obstacle> obstacles{};
  std::set<const classfile::Method*> methods{};        // Evidence::called
  std::set<const Member*> called{}, called_plainly{};  // by a careful caller
  std::set<std::string> attached{};  // the classes of the handles that the structure has reached
  std::set<std::string> unfollowed{}, invariants{},
      only_returned{};  // as in Evidence, and so is the next
  bool has_endless_path = false;
  bool has_lost_state = false, has_lost_plain_state = false;

  void note(const Member& m, Obstacle obstacle);
  void note(Obstacle obstacle);
  /// The search cannot go on from the state after this move.
  void note_lost_state(const Move& by, Obstacle obstacle);
  /// Some obstacle concerns more than one method.
  [[nodiscard]] bool has_obstacle() const;
  /// Forgets what has to show again in the new states.
  void restart();
};

/// A claim names each of these as a bound or as a trusted fact (grounds.hpp).
struct LeftOut {
  std::set<std::string> bounded{}, bounds{}, counters{};  // as in Evidence
  std::set<std::string> orders{}, containers{};           // that were made as arguments
  std::optional<std::uint32_t> width{};           // a state has exceeded this bound on State::width
  bool has_nulls = false, has_iterators = false;  // the careful caller has left something out
  bool has_left_null = false;                     // a call with null waits for a later turn
};

}  // namespace heapsum::closure
