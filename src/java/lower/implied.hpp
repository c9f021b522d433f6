// SPDX-License-Identifier: Apache-2.0
// The implied invariants of a Java entry (syntax/implied.hpp): the shape, the keys and the sentinel.
#pragma once

#include <string>
#include <vector>

#include <heapsum/lower/lower.hpp>

#include "world/world.hpp"

namespace heapsum::lower {

struct LoweredEntry {
  World& world;
  const Start& start;
  JavaNames& names;
  MethodPlace entry;
};

/// `--keeps` takes elements as lawful without being asked, so it names that fact only if the program has some.
void drop_unused_elements(JavaNames& names);

/// Adds them to the program, which is not checked yet, and their names to `assumed`. Fails with a message for people.
std::optional<std::string> add_implied(const LoweredEntry& lowered, syntax::Program& program,
                                       std::vector<std::string>& assumed);

}  // namespace heapsum::lower
