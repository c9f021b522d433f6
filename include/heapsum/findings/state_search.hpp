// SPDX-License-Identifier: Apache-2.0
// The outcome of a search of the states that the constructors and methods of a class build, as plain data.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace heapsum::report {

/// The members of an open class whose search was complete.
struct CoveredMembers {
  std::vector<std::string> members{};
  std::size_t of = 0;       // the number of all members
  std::uint32_t nodes = 0;  // the size up to which it was complete
  std::string sentence{};
};

struct StateSearch {
  /// The conditions under which --accept calls excuses a failure, in the order of the manual.
  enum class Rule : std::uint8_t {
    every_writer_runs,
    arguments_are_symbolic,
    held_objects_are_state,
    failures_are_confirmed,
    only_size_cuts
  };
  std::string of{};         // "p.Line"
  std::uint32_t nodes = 0;  // the search ended for so many objects of each class
  std::uint64_t states = 0;
  std::vector<std::string> left_out{};  // "addAll(Collection)", "writes to Node.next"
  std::optional<Rule> unmet{};          // the first one; none: the states are closed
  /// Whole sentences: what the closed states show and what was not checked, or which rule is not met and why.
  std::string sentence{};
  std::optional<CoveredMembers> covered{};
  std::vector<std::string> to_exclude{};  // patterns of the members that keep the class open
  bool is_out_of_scope = false;  // the class uses the caller's objects, the clock or characters
};

}  // namespace heapsum::report
