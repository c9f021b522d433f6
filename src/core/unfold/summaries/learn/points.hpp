// SPDX-License-Identifier: Apache-2.0
// A *point* gives each atom of a predicate a truth value. A lemma excludes the points that have certain values at a few atoms.
#pragma once

#include <bitset>
#include <cstddef>
#include <optional>
#include <vector>

namespace heapsum::unfold::trees {

inline constexpr std::size_t kMostAtoms = 768;
using Point = std::bitset<kMostAtoms>;

struct Literal {
  std::size_t atom;
  bool value;
  auto operator<=>(const Literal&) const = default;
};
/// A disjunction.
using Lemma = std::vector<Literal>;

bool holds_at(const Lemma& lemma, const Point& point);

/// Returns a lemma of at most so many literals that holds at all the reached points, and not at this one. It prefers the first atoms.
std::optional<Lemma> separating(const Point& point, const std::vector<Point>& reached,
                                std::size_t width);

}  // namespace heapsum::unfold::trees
