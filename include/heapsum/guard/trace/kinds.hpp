// SPDX-License-Identifier: Apache-2.0
// Kinds partition the values of references: two references of different kinds are never equal. Sets of kinds are interned, so
// that class tests, regions and unshared fields all cost one lookup.
#pragma once

#include <array>
#include <compare>
#include <cstdint>
#include <deque>
#include <map>
#include <span>
#include <vector>

namespace heapsum::guard {

struct Kind {
  enum class Origin : std::uint8_t { null, input, constant, allocated };
  std::uint32_t of = 0;  // the class
  Origin origin = Origin::null;
  std::uint32_t region = 0, element_region = 0;
  /// The class and slot of the unshared field that holds the object, each plus one; else zeros.
  std::array<std::uint32_t, 2> owner{};

  [[nodiscard]] bool is_null() const { return origin == Origin::null; }
  [[nodiscard]] bool is_input() const { return origin == Origin::input; }
  auto operator<=>(const Kind&) const = default;
};

/// Its number depends on the paths that were explored before, so no output may depend on it.
using KindSet = std::uint32_t;
inline constexpr KindSet kNoKind = 0, kOnlyNull = 1;

class KindTable {
 public:
  KindTable();

  KindSet set_of(std::vector<Kind> kinds);
  /// Returns the members, ordered by class.
  [[nodiscard]] std::span<const Kind> operator[](KindSet set) const { return members_[set]; }

  KindSet meet(KindSet a, KindSet b) { return a == b ? a : combined(Operation::meet, a, b); }
  KindSet join(KindSet a, KindSet b) { return combined(Operation::join, a, b); }
  KindSet minus(KindSet a, KindSet b) { return combined(Operation::minus, a, b); }
  /// Returns the members that count towards the scope of the class.
  KindSet inputs_of_class(KindSet a, std::uint32_t of) {
    return combined(Operation::of_class, a, of);
  }
  bool overlap(KindSet a, KindSet b) { return meet(a, b) != kNoKind; }

  template <typename Test>
  KindSet where(KindSet set, const Test& test) {
    std::vector<Kind> kept = members_[set];
    return std::erase_if(kept, [&](const Kind& k) { return !test(k); }) == 0
               ? set
               : set_of(std::move(kept));
  }

 private:
  enum class Operation : std::uint8_t { meet, join, minus, of_class };
  static constexpr KindSet kNotComputed = ~KindSet{0};

  KindSet combined(Operation op, KindSet a, std::uint32_t b) {
    const std::vector<KindSet>& row = results_[a][static_cast<std::size_t>(op)];
    return b < row.size() && row[b] != kNotComputed ? row[b] : compute(op, a, b);
  }
  KindSet compute(Operation op, KindSet a, std::uint32_t b);

  std::deque<std::vector<Kind>> members_;
  std::map<std::vector<Kind>, KindSet> index_;
  std::vector<std::array<std::vector<KindSet>, 4>> results_;
};

}  // namespace heapsum::guard
