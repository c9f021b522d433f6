// SPDX-License-Identifier: Apache-2.0
// The values of an int in a few sample calls, in which each numeric argument is the first or the last position of a small array.
// They show whether a computed position can leave the array although the arguments are inside it.
//
// This is an estimate for labels, not a proof: a number of unknown origin counts as the array's length.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>

#include <heapsum/classfile/instruction.hpp>

namespace heapsum::analysis {

class PositionSamples {
 public:
  static PositionSamples constant(int value);
  static PositionSamples length();
  /// `number` counts the numeric parameters.
  static PositionSamples argument(std::size_t number);

  /// Returns the result of an instruction that adds, subtracts, multiplies, divides or shifts.
  [[nodiscard]] PositionSamples combined(classfile::Opcode op, const PositionSamples& right) const;
  /// Keep the values that are at least `gap` below, or above, a value of `other`.
  void keep_below(const PositionSamples& other, int gap);
  void keep_above(const PositionSamples& other, int gap);
  /// Adds the values of another path. Repeated joins reach a fixed point.
  void join(const PositionSamples& other);

  [[nodiscard]] bool are_inside() const;
  bool operator==(const PositionSamples&) const = default;

 private:
  /// Empty if the sample call does not get here.
  struct Range {
    std::int16_t low = 1, high = 0;
    [[nodiscard]] bool is_empty() const { return low > high; }
    bool operator==(const Range&) const = default;
  };
  static Range range(int low, int high);

  static constexpr std::size_t kCalls = 16;  // two lengths, and both ends for three arguments
  std::array<Range, kCalls> ranges_{};
};

}  // namespace heapsum::analysis
