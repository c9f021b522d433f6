// SPDX-License-Identifier: Apache-2.0
// The state machine of an iterator (protocol.hpp) as a table, which the random walks read on a JVM.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace heapsum::callers {

class Api;

/// An empty table restricts no call.
struct IteratorTable {
  static constexpr int kNotAllowed = -1;

  /// By each member of an iterator, as in members.hpp: its kind of call.
  std::map<std::string, std::size_t> kinds{};
  /// The kinds that end the use of all other iterators.
  std::set<std::size_t> ending{};
  /// By state, of which the first is that of a new iterator. A row has three states for each kind: after a call that returns
  /// true, after one that returns anything else, and after one that throws.
  std::vector<std::vector<int>> rows{};
};

enum class Iteration : std::uint8_t {
  careful,  // all that the protocol allows
  plain     // only tests, moves, and a remove directly after next
};

/// `members` are by type, as in members.hpp.
IteratorTable iterator_table(Api& api, const std::map<std::string, std::set<std::string>>& members,
                             Iteration iteration);

}  // namespace heapsum::callers
