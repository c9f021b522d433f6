// SPDX-License-Identifier: Apache-2.0
// Sets of ints or of longs, as ascending intervals with a gap between any two. All arithmetic wraps around in the set's width.
#pragma once

#include <cstdint>
#include <vector>

#include <heapsum/guard/number.hpp>

namespace heapsum::solver {

/// Returns a + sign · b in the width, which is int32 or int64.
constexpr std::int64_t wrapped_sum(guard::NumberType width, std::int64_t a, int sign,
                                   std::int64_t b) {
  const std::uint64_t bits = static_cast<std::uint64_t>(a) +
                             static_cast<std::uint64_t>(sign) * static_cast<std::uint64_t>(b);
  return width == guard::NumberType::int64 ? static_cast<std::int64_t>(bits)
                                           : static_cast<std::int32_t>(bits);
}

class IntSet {
 public:
  /// The empty set.
  explicit IntSet(guard::NumberType width = guard::NumberType::int32) : width_(width) {}
  /// The numbers from `least` up to `greatest`. If that is smaller, they wrap around.
  IntSet(guard::NumberType width, guard::IntRange arc) : width_(width) { add(arc); }

  [[nodiscard]] IntSet meet(const IntSet& other) const;
  /// Returns the set of offset + sign · x for each member x. The sign is 1 or -1.
  [[nodiscard]] IntSet mapped(std::int64_t offset, int sign) const;

  [[nodiscard]] guard::NumberType width() const { return width_; }
  [[nodiscard]] bool empty() const { return parts_.empty(); }
  [[nodiscard]] std::size_t intervals() const { return parts_.size(); }
  [[nodiscard]] bool is_single() const {
    return parts_.size() == 1 && parts_[0].least == parts_[0].greatest;
  }
  /// Requires a member.
  [[nodiscard]] std::int64_t nearest(std::int64_t to) const;

 private:
  void add(guard::IntRange arc);

  guard::NumberType width_;
  std::vector<guard::IntRange> parts_;
};

}  // namespace heapsum::solver
