// SPDX-License-Identifier: Apache-2.0
#include "offsets/int_set.hpp"

#include <algorithm>

namespace heapsum::solver {

void IntSet::add(guard::IntRange arc) {
  const guard::IntRange all = guard::range_of(width_);
  if (arc.least <= arc.greatest) {
    parts_.push_back(arc);
  } else if (arc.greatest + 1 == arc.least) {
    parts_.push_back(all);
  } else {
    parts_.insert(parts_.end(), {{all.least, arc.greatest}, {arc.least, all.greatest}});
  }
}

IntSet IntSet::meet(const IntSet& other) const {
  IntSet both(width_);
  for (const guard::IntRange a : parts_)
    for (const guard::IntRange b : other.parts_)
      if (a.least <= b.greatest && b.least <= a.greatest)
        both.parts_.push_back({std::max(a.least, b.least), std::min(a.greatest, b.greatest)});
  return both;
}

IntSet IntSet::mapped(std::int64_t offset, int sign) const {
  IntSet images(width_);
  for (const guard::IntRange a : parts_) {
    const std::int64_t from = wrapped_sum(width_, offset, sign, a.least),
                       to = wrapped_sum(width_, offset, sign, a.greatest);
    images.add(sign > 0 ? guard::IntRange{from, to} : guard::IntRange{to, from});
  }
  std::ranges::sort(images.parts_, {}, &guard::IntRange::least);
  // The images of the two ends of the width are neighbours.
  const auto touch = [](guard::IntRange a, guard::IntRange b) { return a.greatest + 1 == b.least; };
  if (const auto at = std::ranges::adjacent_find(images.parts_, touch); at != images.parts_.end()) {
    at->greatest = std::next(at)->greatest;
    images.parts_.erase(std::next(at));
  }
  return images;
}

std::int64_t IntSet::nearest(std::int64_t to) const {
  const auto closest = [to](guard::IntRange a) { return std::clamp(to, a.least, a.greatest); };
  const auto distance = [&](guard::IntRange a) {
    return static_cast<std::uint64_t>(std::max(closest(a), to)) -
           static_cast<std::uint64_t>(std::min(closest(a), to));
  };
  return closest(*std::ranges::min_element(parts_, {}, distance));
}

}  // namespace heapsum::solver
