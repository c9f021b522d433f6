// SPDX-License-Identifier: Apache-2.0
// The order in which scan, testgen and equiv search a method by calls: one table of rounds, and the rule that interleaves them.
//
// The rounds on a JVM and those of the solver each keep their order, the cheap ones first, so that no method starves another. Each
// kind is charged the work of its rounds, and the one that would owe less goes next. A round that finds something costs a third.
// The order depends on results and not on the clock.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>

#include <heapsum/task/settings.hpp>

namespace heapsum::calls {

enum class Input : std::uint8_t {
  concrete,  // a driver runs on a JVM
  prefixed,  // the last calls of such a run are symbolic
  built,     // a driver is symbolic
  symbolic   // the method's input is
};

/// The methods that a round takes in a scan. A pool has only the concrete rounds and those for unsettled methods.
enum class Takes : std::uint8_t {
  unsettled,   // no exploration on symbolic inputs rules out a new bug
  uncalled,    // no calls have run it yet
  incomplete,  // no path through it has ended yet
  unexplored,  // no exploration on symbolic inputs has come to its end
  suspected,   // that exploration found a failure that is not a bug yet, or it was stopped
  bounded,     // bounds or limits cut its drivers short
  longer       // the same, and its code names a greater length than the round has; it gets that one
};

struct Round {
  Input input;
  Takes takes;
  task::Work work;        // for each method
  std::size_t calls = 0;  // as in a DriverWish
  bool is_repeated = false;
  std::uint32_t length = 3;  // of strings and new arrays; loops get one iteration more
  bool has_null = false;     // if the command passes null at all
};

inline constexpr auto kRounds = std::to_array<Round>({
    {Input::concrete, Takes::unsettled, 8'000},
    {.input = Input::concrete,
     .takes = Takes::uncalled,
     .work = 16'000,
     .calls = 1,
     .has_null = true},
    {Input::concrete, Takes::unsettled, 20'000, 2},
    {Input::concrete, Takes::unsettled, 60'000, 4},
    {Input::concrete, Takes::unsettled, 20'000, 2, true},
    {Input::concrete, Takes::unsettled, 300'000, 8},
    {.input = Input::concrete,
     .takes = Takes::unsettled,
     .work = 600'000,
     .calls = 3,
     .has_null = true},

    {Input::built, Takes::uncalled, 2'000},
    {Input::built, Takes::unsettled, 50'000},
    {Input::prefixed, Takes::unsettled, 50'000},
    {Input::symbolic, Takes::incomplete, 50'000},
    {Input::built, Takes::unsettled, 200'000, 1},
    {Input::symbolic, Takes::unexplored, 100'000},
    {Input::prefixed, Takes::suspected, 200'000},
    {Input::built, Takes::unsettled, 400'000, 2},
    {Input::built, Takes::suspected, 400'000, 1, true},
    {Input::built, Takes::bounded, 600'000, 0, false, 8},
    {Input::built, Takes::longer, 600'000, 0, false, 8},
    {Input::built, Takes::suspected, 1'000'000, 3},
    {Input::built, Takes::bounded, 600'000, 1, false, 8},
});

/// So many rounds come first in every schedule.
inline constexpr std::size_t kFirstRounds = 3;

/// A round as the schedule gives it out.
struct Step {
  std::size_t number = 0;  // in kRounds
  unsigned pass = 0;       // through the rounds of its kind
  Round round{};           // with the work of this pass
};

/// The result of a round. idle: it took no method.
enum class Yield : std::uint8_t { idle, nothing, something };

constexpr Yield yield_of(task::Work work, std::size_t found) {
  if (found > 0) return Yield::something;
  return work > 0 ? Yield::nothing : Yield::idle;
}

class Schedule {
 public:
  enum class Aim : std::uint8_t {
    /// Further passes have five times the work of the one before. The solver has two passes, and the JVM three.
    failures,
    /// A pool gains more by new samples than by long ones. So its concrete rounds are brief, and repeat until none finds anything.
    goals
  };

  explicit Schedule(Aim aim);

  /// Returns nothing at the end.
  [[nodiscard]] std::optional<Step> next() const;
  /// Ends the step that next() has returned.
  void note(const Step& step, Yield yield);

 private:
  struct Lane {
    std::size_t number = 0;
    unsigned pass = 0;
    task::Work charged = 0;
    bool is_finding = false;  // its latest round that took a method
  };

  [[nodiscard]] bool has(const Round& round) const;
  [[nodiscard]] std::optional<Step> step_of(const Lane& lane) const;
  void advance(Lane& lane) const;

  Aim aim_;
  Lane concrete_{}, solver_{};
  unsigned concrete_passes_ = 1;
};

}  // namespace heapsum::calls
