// SPDX-License-Identifier: Apache-2.0
// What is known of each pair of some values: a set of possible relations, closed under composition.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

namespace heapsum::closure {

/// One bit for each combination of compareTo's sign with the result of equals, and one for identity.
using Relation = std::uint8_t;

inline constexpr Relation kLess = 0b0000011, kLevel = 0b1001100, kGreater = 0b0110000;
inline constexpr Relation kEqual = 0b1101010, kSame = 0b1000000, kAnyRelation = 0b1111111;
/// The elements are equal exactly if compareTo returns 0.
inline constexpr Relation kAgreeing = 0b1011001;

constexpr Relation other_than(Relation r) { return kAnyRelation ^ r; }

class Relations {
 public:
  /// Adds a value of which nothing is known, and returns its index.
  std::size_t add();
  [[nodiscard]] Relation between(std::size_t a, std::size_t b) const;
  /// Returns false if that contradicts what is known.
  bool narrow(std::size_t a, std::size_t b, Relation to);
  /// Returns the relations among some values. An index that is out of range stands for a new value.
  [[nodiscard]] Relations among(const std::vector<std::size_t>& values) const;
  /// The other has as many values.
  [[nodiscard]] bool implies(const Relations& other) const;

 private:
  static std::size_t place(std::size_t later, std::size_t earlier) {
    return later * (later - 1) / 2 + earlier;
  }

  std::size_t size_ = 0;
  std::vector<Relation> pairs_{};
};

}  // namespace heapsum::closure
