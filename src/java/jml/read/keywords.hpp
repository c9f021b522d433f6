// SPDX-License-Identifier: Apache-2.0
// The keywords that may begin a clause, a declaration or a statement of JML, and the role of each.
#pragma once

#include <cstdint>
#include <string_view>

namespace heapsum::jml {

enum class ClauseKind : std::uint8_t {
  requires_that,
  ensures,
  signals,
  signals_only,
  assignable,
  invariant,
  constraint,
  initially,
  represents,
  assert_that,
  assume,
  unreachable,
  set,
  ghost,  // the declaration of a local variable
  loop_invariant,
  decreases,
  loop_writes
};

struct Keyword {
  enum class Role : std::uint8_t {
    clause,
    modifier,
    unchecked_modifier,
    unchecked_promise,     // up to its semicolon, as are the next two
    unchecked_assumption,  // it restricts inputs
    without_obligation,    // it directs other tools
    also,
    normal_behavior,
    exceptional_behavior,
    ghost,
    model,
    old,
    in,
    maps,
    region
  };
  std::string_view word;
  Role role;
  ClauseKind kind = ClauseKind::requires_that;  // of a clause
};

/// Returns null for an unknown word. "requires_redundantly" is "requires".
const Keyword* keyword_of(std::string_view word);
/// The usual spelling.
std::string_view word_of(ClauseKind kind);
/// Returns the keyword that a misspelt word is close to, or an empty one.
std::string_view nearest_keyword(std::string_view word);

}  // namespace heapsum::jml
