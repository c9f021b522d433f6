// SPDX-License-Identifier: Apache-2.0
#include <heapsum/analysis/position_samples.hpp>

#include <algorithm>

#include <heapsum/classfile/bytecode.hpp>

namespace heapsum::analysis {

namespace {

constexpr int kShortSample = 2, kLongSample = 6, kFarPosition = 30'000;

int length_in(std::size_t call) { return call % 2 == 0 ? kShortSample : kLongSample; }

int sample_result(classfile::Opcode op, int left, int right) {
  using classfile::Opcode;
  constexpr int kLongestShift = 15;
  if (op <= Opcode::dadd) return left + right;
  if (op <= Opcode::dsub) return left - right;
  if (op <= Opcode::dmul) return left * right;
  if (op <= Opcode::ddiv) return right == 0 ? 0 : left / right;
  const int bits = std::clamp(right, 0, kLongestShift);
  return op <= Opcode::lshl ? left * (1 << bits) : left >> bits;
}

}  // namespace

PositionSamples::Range PositionSamples::range(int low, int high) {
  const auto narrowed = [](int n) {
    return static_cast<std::int16_t>(std::clamp(n, -kFarPosition, kFarPosition));
  };
  return low > high ? Range{} : Range{narrowed(low), narrowed(high)};
}

PositionSamples PositionSamples::constant(int value) {
  PositionSamples all;
  all.ranges_.fill(range(value, value));
  return all;
}

PositionSamples PositionSamples::length() {
  PositionSamples all;
  for (std::size_t call = 0; call < kCalls; ++call)
    all.ranges_[call] = range(length_in(call), length_in(call));
  return all;
}

PositionSamples PositionSamples::argument(std::size_t number) {
  PositionSamples all;
  for (std::size_t call = 0; call < kCalls; ++call) {
    const bool is_last = (call >> (1 + number % 3)) % 2 == 1;
    const int position = is_last ? length_in(call) - 1 : 0;
    all.ranges_[call] = range(position, position);
  }
  return all;
}

/// Low ends go with low ends, so that `low + (high - low) / 2` stays between two variables of a loop.
PositionSamples PositionSamples::combined(classfile::Opcode op,
                                          const PositionSamples& right) const {
  PositionSamples all;
  for (std::size_t call = 0; call < kCalls; ++call) {
    const Range a = ranges_[call], b = right.ranges_[call];
    if (a.is_empty() || b.is_empty()) continue;
    const auto [low, high] =
        std::minmax({sample_result(op, a.low, b.low), sample_result(op, a.high, b.high)});
    all.ranges_[call] = range(low, high);
  }
  return all;
}

void PositionSamples::keep_below(const PositionSamples& other, int gap) {
  for (std::size_t call = 0; call < kCalls; ++call) {
    const Range a = ranges_[call], b = other.ranges_[call];
    ranges_[call] = b.is_empty() ? b : range(a.low, std::min<int>(a.high, b.high - gap));
  }
}

void PositionSamples::keep_above(const PositionSamples& other, int gap) {
  for (std::size_t call = 0; call < kCalls; ++call) {
    const Range a = ranges_[call], b = other.ranges_[call];
    ranges_[call] = b.is_empty() ? b : range(std::max<int>(a.low, b.low + gap), a.high);
  }
}

/// An end that keeps moving away from the array jumps far, so that a loop needs few passes.
void PositionSamples::join(const PositionSamples& other) {
  for (std::size_t call = 0; call < kCalls; ++call) {
    Range& a = ranges_[call];
    const Range b = other.ranges_[call];
    if (b.is_empty()) continue;
    if (a.is_empty()) a = b;
    if (b.low < a.low) a = range(b.low < -kLongSample ? -kFarPosition : b.low, a.high);
    if (b.high > a.high) a = range(a.low, b.high > 2 * kLongSample ? kFarPosition : b.high);
  }
}

bool PositionSamples::are_inside() const {
  for (std::size_t call = 0; call < kCalls; ++call)
    if (const Range r = ranges_[call]; !r.is_empty() && (r.low < 0 || r.high >= length_in(call)))
      return false;
  return true;
}

}  // namespace heapsum::analysis
