// SPDX-License-Identifier: Apache-2.0
// The statements that a method of a set, a map or a heap may meet. Each is a whole operation, in words and as a formula.
#pragma once

#include "summaries/contents/entry.hpp"
#include "summaries/run/system.hpp"

namespace heapsum::unfold::trees {

struct Statement {
  std::string words;
  Claims::One claim;
  contents::Conventions conventions{};
};
using Statements = std::vector<Statement>;

/// A lookup that takes null for "absent" is right only in a class that makes this choice.
inline constexpr const char *kChoiceOfNullValues = "a null value is",
                            *kNeverStored = "never stored";

/// One call of the method, as the statements see it.
struct FollowedCall {
  /// Throws `NotCovered` if an argument is no key or value of these nodes.
  FollowedCall(const Measures& measures, const FollowedEntry& followed, const contents::Role& of);

  const Measures& m;
  const FollowedEntry& entry;
  const contents::Role role;
  Claims claims;  // still without any
  struct Argument {
    std::string name;
    Expr given, held;  // the latter is as a node holds it
  };
  std::optional<Argument> key{}, value{};
  syntax::Type result_type{};
};

/// The role has a meaning without positions.
bool suits_trees(const contents::Role& role);

/// Returns the only class that java.util lets the method throw, or nothing if there is no such rule.
std::string_view prescribed_throw(const contents::Role& role);

/// Returns what the role admits for a key that is not null, the most usual first.
Statements statements_of(const FollowedCall& call);
/// Returns the ways in which a call with a null key may leave all entries alone.
Statements statements_for_null_key(const FollowedCall& call);

}  // namespace heapsum::unfold::trees
