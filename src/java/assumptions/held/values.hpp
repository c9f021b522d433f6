// SPDX-License-Identifier: Apache-2.0
// What is known of some values together: an upper bound of the difference of each two, a zone [mine]. A reference counts as a
// number too: -1 is null, an array is its length, another object is 0. So `size <= items.length` is such a bound, and so is
// "where open is true, text is not null".
#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <set>
#include <vector>

#include <heapsum/classfile/descriptor.hpp>

namespace heapsum::assumptions::held {

/// A value among Values. The same id is the same value.
using Id = std::uint32_t;
inline constexpr Id kZero = 0;
/// A word that is not followed: of a long, a float or a double, or of a variable without a value.
inline constexpr Id kNothing = std::numeric_limits<Id>::max();

struct Range {
  std::int64_t low, high;

  [[nodiscard]] bool is_within(Range other) const { return low >= other.low && high <= other.high; }
  bool operator==(const Range&) const = default;
};
inline constexpr Range kInts{std::numeric_limits<std::int32_t>::min(),
                             std::numeric_limits<std::int32_t>::max()};
inline constexpr Range kNull{-1, -1}, kNotNull{0, kInts.high}, kReferences{-1, kInts.high};

bool is_followed(const classfile::FieldType& type);
/// Of a type that is followed.
Range range_of(const classfile::FieldType& type);

/// Where a bound that has to grow stops next, beside -1, 0 and 1.
using Thresholds = std::set<std::int64_t>;

class Values {
 public:
  /// `zeros`: so many of its lowest bits are 0.
  Id add(Range range, unsigned zeros = 0);
  /// All but the zero of `others`, with no relation to those that are here.
  std::vector<Id> add(const Values& others);
  /// These alone, as ids from 1 on.
  [[nodiscard]] Values of(const std::vector<Id>& ids) const;

  /// From now on a - b <= bound. Quadratic in size().
  void at_most(Id a, Id b, std::int64_t bound);
  void within(Id a, Range range);
  void equal(Id a, Id b);
  void unequal(Id a, Id b);
  /// After widening: a < b says again that a is not the greatest int.
  void tighten();
  /// The object is none of those before it.
  void is_new(Id a);
  /// Afterwards it is true of what `other`, of the same size, is true of too. With thresholds it widens. False: it was so before.
  bool join(const Values& other, const Thresholds* thresholds);

  /// No values are so.
  [[nodiscard]] bool is_empty() const { return is_empty_; }
  [[nodiscard]] Id size() const { return static_cast<Id>(cells_.size()); }
  [[nodiscard]] Range range(Id a) const { return {-cells_[kZero][a].most, cells_[a][kZero].most}; }
  /// Of a - b.
  [[nodiscard]] std::int64_t most(Id a, Id b) const;
  [[nodiscard]] unsigned zeros(Id a) const { return zeros_[a]; }
  /// The references are not one object.
  [[nodiscard]] bool are_apart(Id a, Id b) const;

 private:
  struct Cell {
    std::int64_t most = 0;
    bool are_apart = false;
  };

  std::vector<std::vector<Cell>> cells_{{Cell{}}};
  std::vector<unsigned> zeros_{0};
  bool is_empty_ = false;
};

}  // namespace heapsum::assumptions::held
