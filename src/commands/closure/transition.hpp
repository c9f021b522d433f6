// SPDX-License-Identifier: Apache-2.0
// What the fixpoint tells the parts that draw conclusions from it. It knows them only by these interfaces.
#pragma once

#include "frontier.hpp"

namespace heapsum::closure {

/// One path of a move, at its end.
struct Transition {
  const Frontier& frontier;
  const Start& start;
  Run& run;
  Move& move;

  [[nodiscard]] const Frontier::Found& from() const { return frontier[move.state]; }
};

/// The two bounds on size.
struct Sizes {
  std::uint32_t nodes = 0, with_handles = 0;
  auto operator<=>(const Sizes&) const = default;
};

/// Says what the ends of calls mean.
class Judge {
 public:
  virtual ~Judge() = default;

  /// The states so far are void.
  virtual void restart() = 0;
  /// Returns false if the search does not go on from this end of a call. It may complete the run and the move.
  virtual bool judge(const Transition& end) = 0;
};

/// Follows how far the states have been explored.
class Listener {
 public:
  virtual ~Listener() = default;

  /// The states so far are void.
  virtual void restart() = 0;
  /// The plain members are to get turns of their own.
  [[nodiscard]] virtual bool wants_plain_turns() const = 0;
  /// The move has led to a state within the bounds.
  virtual void note_state(const Move& move, const Form& before, const Form& after) = 0;
  /// A turn has ended, and nothing has cut it off.
  virtual void note_turn(const Frontier& frontier) = 0;
  /// No further turn follows for now. Unless the search was cut off, every state within `ended` has had its turns.
  virtual void note_pause(std::optional<Sizes> ended) = 0;
};

}  // namespace heapsum::closure
