// SPDX-License-Identifier: Apache-2.0
// What keeps a result from covering every input. Logic reads the kind, and only people read the sentence.
#pragma once

#include <cstdint>
#include <string>

namespace heapsum::report {

inline constexpr const char* kRefutedProof =
    "heapsum was wrong: a run on a JVM contradicts its proof; please report the program as a bug "
    "of heapsum";

struct Gap {
  enum class Kind : std::uint8_t {
    heaps,          // --k or --scope
    rounds,         // --unwind
    arrays,         // the bounds on lengths
    limit,          // any other limit of the search, such as time or work
    undecided,      // a query, or a failure for which no input can be built
    unsupported,    // a path ended at such code
    stub,           // the methods of an unknown class were taken to be harmless
    missing_input,  // the program lacks inputs or checks of the user's method
    unexplored      // there was no search, or no input satisfies the assumptions
  };

  Kind kind = Kind::unexplored;
  std::string sentence{};
  bool is_accepted = false;  // by --accept

  /// It is a gap of the search, and not of the program that was searched.
  [[nodiscard]] bool is_of_search() const { return kind <= Kind::unsupported; }
};

}  // namespace heapsum::report
