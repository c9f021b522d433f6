// SPDX-License-Identifier: Apache-2.0
// An array of characters in the bounded encoding: a term for its length, and one for each index up to a known size.
#pragma once

#include <cstdint>

#include "functions/functions.hpp"
#include "intrinsics/intrinsics.hpp"

namespace heapsum::semantics::intrinsics {

/// A symbolic number that may be greater counts as unbounded.
inline constexpr std::int64_t kLongestSymbolic = 4096;

/// Returns the range of an int, given that input arrays are within their bound. It makes no query.
guard::IntRange bounded_range(const Call& call, NumberTerm t);

/// least ≤ t ≤ greatest.
Formula is_between(guard::Terms& terms, NumberTerm t, NumberTerm least, NumberTerm greatest);

class Sequence {
 public:
  /// The argument must not be null on the path.
  Sequence(const Call& call, std::size_t argument);

  [[nodiscard]] NumberTerm length() const { return length_; }
  /// The number of elements that the state has.
  [[nodiscard]] std::int64_t size() const { return size_; }
  /// The length may exceed the size, because lengths are free. Results then over-approximate.
  [[nodiscard]] bool is_open() const { return is_open_; }
  /// Beyond the length the result is arbitrary. Beyond the size of an open sequence it is a fresh symbol.
  [[nodiscard]] NumberTerm operator[](std::int64_t index) const;
  /// index < length.
  [[nodiscard]] Formula has(std::int64_t index) const;

 private:
  const Call& call_;
  LocationSet arrays_;
  NumberTerm length_;
  std::int64_t size_ = 0;
  bool is_open_ = false;
};

/// Returns a symbol that is not part of the input.
Value fresh(const Call& call, syntax::Type::Kind kind);

}  // namespace heapsum::semantics::intrinsics
