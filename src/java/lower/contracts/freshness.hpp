// SPDX-License-Identifier: Apache-2.0
// A lowered program allocates some objects during the call that a JVM may have had before: those of class initializers,
// constants, and lambdas that capture nothing. A program with \fresh lists them, so that none of them counts as fresh.
#pragma once

#include <optional>

#include "world/world.hpp"

namespace heapsum::lower {

class Freshness {
 public:
  /// The world has all bodies, and is not finished.
  explicit Freshness(World& world);

  void note_allocations(const JavaNames& names, syntax::Program& program) const;

 private:
  void count_initialisers(syntax::Program& program) const;

  std::optional<Member> noting_{};  // nothing if the program has no \fresh
};

}  // namespace heapsum::lower
