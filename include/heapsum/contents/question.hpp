// SPDX-License-Identifier: Apache-2.0
// What `check --keeps` asks a prover about the contents of a container, and the prover's answer.
//
// Promise of a proved answer: on each input that the invariant admits, the method ends, and does all that the sentence says. The
// sentence has each case of the arguments, with its effect and result, and each throw. It names a case that the proof leaves out.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <heapsum/contents/operation.hpp>
#include <heapsum/syntax/reach.hpp>

namespace heapsum::contents {

/// Where the methods of the class keep what callers give them. The program declares these fields even if the method uses none.
struct Entries {
  std::optional<syntax::FieldOf> key{};  // of a node; unset: the cells of an array of the receiver
  std::optional<syntax::FieldOf> value{};
  /// Further fields of a node that flow into a result. Each must follow from the invariant, or the nodes are not plainly the entries.
  std::set<syntax::FieldOf> derived{};
  std::string shown{};                       // for a sentence: "key with value"
  bool is_value_compared_with_null = false;  // by some method of the class
};

struct Question {
  std::vector<Role> roles{};  // several if an int may be an index or an element
  Entries entries{};
};

/// The choices that a statement has made where the role allows several: {"an absent key gives", "-1"}. A class must agree on each.
using Conventions = std::map<std::string, std::string>;

struct Answer {
  enum class Kind : std::uint8_t { proved, open, not_covered };
  Kind kind = Kind::open;
  Operation operation = Operation::none;
  std::string
      sentence{};  // the statement, which begins with "it", or the reason that there is none
  /// The statement is the expected one under any of these. There are none if it leaves no choice.
  std::vector<Conventions> conventions{};
  bool needs_bound = false;  // on the size, as the proof of the invariant may
  bool is_of_tree = false;
};

}  // namespace heapsum::contents
