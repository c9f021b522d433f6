// SPDX-License-Identifier: Apache-2.0
// The states that a search has found, the moves that led to them, and the order in which they are explored.
#pragma once

#include <array>
#include <deque>
#include <map>
#include <set>
#include <span>
#include <utility>

#include "state.hpp"

namespace heapsum::closure {

/// The origin of an operand, or of an object that is held after a move.
struct From {
  enum class Kind : std::uint8_t { held, result, null, any, made };

  Kind kind = Kind::null;
  std::size_t index = 0;  // into Held, or into the makers of the surface
  unsigned nulls = 0;     // a bit for each operand of the maker that is null

  [[nodiscard]] bool has_null() const { return kind == Kind::null || nulls != 0; }
  [[nodiscard]] From part(std::size_t n) const {
    return {(nulls >> n & 1U) != 0 ? Kind::null : Kind::any};
  }
};

/// How far calls are from ordinary ones.
enum class Conduct : std::uint8_t {
  ordinary,
  odd,      // one passes null, or is of an internal helper
  careless  // one does what callers are trusted not to do, so its states only show that lines can run
};

/// A call, or without a member a change of the objects that the caller keeps.
struct Move {
  std::size_t state = 0;
  const Member* member = nullptr;
  std::vector<From> operands{};
  Conduct conduct = Conduct::ordinary;  // of all calls up to this one
  bool throws = false, writes = true;
  bool is_known_to_write = true;  // in a pair, the caller knows only what the old version does
  std::vector<From> kept{};
  bool breaks_protocol = false;    // of an iterator
  bool says_yes = false;           // it is the test of an iterator
  bool writes_in_query = false;    // while the caller keeps an iterator
  const Member* test = nullptr;    // of an iterator; it has just returned true
  bool omits_test = false;         // that test would return true, and the caller does not make it
  const Member* source = nullptr;  // that has returned the detached handle after this move
  std::uint8_t careless_steps = 0,
               nulls = 0;  // the moves since the first careless one, and those with null
  bool is_plain = false;   // all calls up to this one are of plain members, on one instance
};

inline bool passes_null(const Move& move) {
  return std::ranges::any_of(move.operands, &From::has_null);
}

inline bool is_on_handle(const Move& move) {
  return std::ranges::any_of(move.operands, [](From from) {
    return from.kind == From::Kind::held && from.index == kHandle;
  });
}

class Frontier {
 public:
  struct Found {
    const Form* form;
    Facts facts;
    std::uint32_t size;
    Move by;

    std::uint32_t extras;     // the held objects beside the first instance, and 1 if it is odd
    bool has_handles;         // as in State
    bool is_covered = false;  // by a later state

    [[nodiscard]] std::uint32_t rank() const { return size + 3 * extras; }
  };

  /// The states that get their turns. The others wait for a wider scope.
  struct Scope {
    std::uint32_t with_handles = kNodesWithHandles;  // the largest size of a state that has some
    bool has_careless = false;
  };
  void limit_to(Scope scope);
  [[nodiscard]] Scope scope() const { return scope_; }
  /// A turn is due within that scope.
  [[nodiscard]] bool waits(Scope scope) const;

  /// Returns null if an earlier state covers this one. The first state is the start, whose move is ignored.
  const Found* add(State state, const Move& by);
  /// A state that plain calls have built gets two turns for its careful calls. The careless ones may get one more.
  struct Turn {
    enum class Members : std::uint8_t { all, plain, others, careless };
    std::size_t state;
    Members members;
  };
  /// The turns of other members that those of plain members overtake.
  enum class HeadStart : std::uint8_t { none, over_larger_states, over_all };
  /// Takes the oldest state of the least rank. Extras multiply the states, so those without them get ahead.
  std::optional<Turn> next(HeadStart of_plain);
  [[nodiscard]] bool has_plain_turn() const { return !plain_.due.empty(); }
  /// Returns the least sizes of the states that wait for their plain members in any scope: without handles, and with them.
  [[nodiscard]] std::array<std::optional<std::uint32_t>, 2> least_plain_sizes() const;
  /// The state has left out a careless call.
  void owe_careless_turn(std::size_t state);
  /// The turn that was taken last, and was not one of plain members, comes again.
  void postpone(std::size_t state) { waiting_.due.emplace(found_[state].rank(), state); }
  /// The state gets another turn.
  void reopen(std::size_t state);
  [[nodiscard]] const Found& operator[](std::size_t state) const { return found_[state]; }
  [[nodiscard]] std::size_t size() const { return found_.size(); }
  /// Returns the moves from the start up to and including this one.
  [[nodiscard]] std::vector<const Move*> moves_to(const Move& last) const;

 private:
  /// States with the numbers that order them, within the scope and outside it.
  struct Queue {
    std::set<std::pair<std::uint32_t, std::size_t>> due{}, later{};
  };
  static bool is_within(const Found& state, Scope scope);

  std::map<Form, std::vector<std::size_t>> by_form_{};
  std::deque<Found> found_{};
  Queue waiting_{};  // by rank
  Queue plain_{};    // by size
  std::vector<std::size_t> careless_turns_{};
  Scope scope_{};
};

/// Leaves out the calls that neither write nor return an object that a later one uses. The values are those of the operands
/// that stand for any.
std::vector<drivers::TracedCall> calls_of(const std::vector<const Move*>& moves,
                                          const Surface& surface,
                                          std::span<const std::int64_t> values = {});

}  // namespace heapsum::closure
