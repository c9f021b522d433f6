// SPDX-License-Identifier: Apache-2.0
// The states that a search has found, the moves that led to them, and the order in which they are explored.
#pragma once

#include <deque>
#include <map>
#include <set>
#include <utility>

#include "state.hpp"

namespace heapsum::closure {

/// The origin of an operand, or of an object that is held after a move. The first three index Held.
enum class From : std::uint8_t { first, second, handle, result, null, any };
using Kept = std::array<From, 3>;
inline constexpr Kept kAllKept{From::first, From::second, From::handle};

/// A call, or without a member a change of the objects that the caller keeps.
struct Move {
  std::size_t state = 0;
  const Member* member = nullptr;
  std::vector<From> operands{};
  bool throws = false;
  Kept kept = kAllKept;
};

class Frontier {
 public:
  struct Found {
    const Form* form;
    Facts facts;
    std::uint32_t size;
    Move by;
    bool is_odd;           // a call that led here passes null, or is of an internal helper
    std::uint32_t extras;  // the held objects beside the first instance, and 1 if it is odd

    [[nodiscard]] std::uint32_t rank() const { return size + 3 * extras; }
  };

  /// Returns null if an earlier state covers this one. The first state is the start, whose move is ignored.
  const Found* add(State state, const Move& by);
  /// Takes the oldest state of the least rank. Extras multiply the states, so those without them get ahead.
  std::optional<std::size_t> next();
  [[nodiscard]] const Found& operator[](std::size_t state) const { return found_[state]; }
  [[nodiscard]] std::size_t size() const { return found_.size(); }
  /// Returns the calls from the start up to and including this one.
  [[nodiscard]] std::vector<programs::TracedCall> calls_to(const Move& last) const;

 private:
  std::map<Form, std::vector<std::size_t>> by_form_{};
  std::deque<Found> found_{};
  std::set<std::pair<std::uint32_t, std::size_t>> waiting_{};  // with their ranks
};

}  // namespace heapsum::closure
