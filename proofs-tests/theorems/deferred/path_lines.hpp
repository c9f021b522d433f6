// SPDX-License-Identifier: Apache-2.0
// The paths of an exploration, as far as both kinds of sets must agree on them.
#pragma once

#include <fmt/format.h>

#include "exactness.hpp"

namespace heapsum::testing {

inline std::vector<std::string> paths_of(const Explored& e) {
  std::vector<std::string> all;
  for (const semantics::Config& c : e.ended)
    if (c.outcome().bound != semantics::Bound::inputs)
      all.push_back(fmt::format("{} {} at {}{}", decisions(c), word(c.outcome().kind),
                                c.outcome().where.value,
                                c.heaps_left_out.is_false() ? "" : ", heaps left out"));
  return all;
}

}  // namespace heapsum::testing
