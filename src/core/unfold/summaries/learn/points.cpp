// SPDX-License-Identifier: Apache-2.0
#include "summaries/learn/points.hpp"

#include <algorithm>

namespace heapsum::unfold::trees {
namespace {

/// Returns at most so many atoms, of which each difference has one.
std::optional<std::vector<std::size_t>> cover(const std::vector<const Point*>& differences,
                                              Point allowed, std::size_t width) {
  if (differences.empty()) return std::vector<std::size_t>{};
  if (width == 0) return std::nullopt;
  Point first = *differences[0] & allowed;
  for (std::size_t i = 1; width == 1 && i < differences.size() && first.any(); ++i)
    first &= *differences[i];
  std::vector<const Point*> rest;
  for (std::size_t atom = 0, left = first.count(); left > 0; ++atom) {
    if (!first[atom]) continue;
    --left;
    rest.clear();
    std::ranges::copy_if(differences, std::back_inserter(rest),
                         [&](const Point* difference) { return !(*difference)[atom]; });
    allowed.reset(atom);
    if (auto atoms = cover(rest, allowed, width - 1)) {
      atoms->push_back(atom);
      return atoms;
    }
  }
  return std::nullopt;
}

}  // namespace

bool holds_at(const Lemma& lemma, const Point& point) {
  return std::ranges::any_of(
      lemma, [&](const Literal& literal) { return point[literal.atom] == literal.value; });
}

std::optional<Lemma> separating(const Point& point, const std::vector<Point>& reached,
                                std::size_t width) {
  std::vector<std::pair<std::size_t, Point>> differences;
  differences.reserve(reached.size());
  for (const Point& other : reached)
    differences.emplace_back((point ^ other).count(), point ^ other);
  std::ranges::stable_sort(differences, {}, &std::pair<std::size_t, Point>::first);
  std::vector<const Point*> nearest_first;
  nearest_first.reserve(differences.size());
  for (const auto& [size, difference] : differences) nearest_first.push_back(&difference);
  const auto atoms = cover(nearest_first, ~Point(), width);
  if (!atoms) return std::nullopt;
  Lemma lemma;
  for (const std::size_t atom : *atoms) lemma.push_back({atom, !point[atom]});
  std::ranges::sort(lemma);
  return lemma;
}

}  // namespace heapsum::unfold::trees
