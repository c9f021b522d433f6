// SPDX-License-Identifier: Apache-2.0
// The rounds of a scan, the cheap ones first, so that no method starves another.
#pragma once

#include <array>

#include "search.hpp"

namespace heapsum::scan {

/// The methods that a round takes.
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
};

inline constexpr auto kRounds = std::to_array<Round>({
    {Input::concrete, Takes::unsettled, 8'000},
    {Input::concrete, Takes::uncalled, 16'000, 1},
    {Input::concrete, Takes::unsettled, 20'000, 2},
    {Input::built, Takes::uncalled, 2'000},
    {Input::concrete, Takes::unsettled, 60'000, 4},
    {Input::built, Takes::unsettled, 50'000},
    {Input::concrete, Takes::unsettled, 20'000, 2, true},
    {Input::prefixed, Takes::unsettled, 50'000},
    {Input::symbolic, Takes::incomplete, 50'000},
    {Input::concrete, Takes::unsettled, 300'000, 8},
    {Input::built, Takes::unsettled, 200'000, 1},
    {Input::symbolic, Takes::unexplored, 100'000},
    {Input::prefixed, Takes::suspected, 200'000},
    {Input::built, Takes::unsettled, 400'000, 2},
    {Input::concrete, Takes::unsettled, 600'000, 3},
    {Input::built, Takes::suspected, 400'000, 1, true},
    {Input::built, Takes::bounded, 600'000, 0, false, 8},
    {Input::built, Takes::longer, 600'000, 0, false, 8},
    {Input::built, Takes::suspected, 1'000'000, 3},
    {Input::built, Takes::bounded, 600'000, 1, false, 8},
});

/// After the last round, a method resumes with so many times the work in each round that stopped it. The third pass is concrete.
inline constexpr task::Work kSecondPass = 5, kThirdPass = 25;

}  // namespace heapsum::scan
