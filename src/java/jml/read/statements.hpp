// SPDX-License-Identifier: Apache-2.0
// The statement structure of a method body, as far as weaving needs it. Indices are those of the source's tokens.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "outline.hpp"

namespace heapsum::jml {

struct LoopOutline {
  enum class Kind : std::uint8_t { with_condition, for_each, do_while };
  Kind kind = Kind::with_condition;
  std::size_t keyword = 0;
  Stretch condition{};  // of a for-each loop: the declaration of its variable
  Stretch body{};
  std::vector<Stretch> breaks{};  // "break" or "break label", where they leave this loop
};

/// Consecutive JML comments in a body, and the statement behind them.
struct BodySite {
  enum class Position : std::uint8_t {
    in_block,
    braceless,    // the statement is the body of an if, else or loop
    dead,         // behind a return, throw, break or continue
    no_statement  // no statement may stand here
  };
  std::vector<Span> comments;
  Position position = Position::in_block;
  Stretch statement{};  // with its labels
  std::optional<LoopOutline> loop{};
};

std::vector<BodySite> body_sites(const Tokens& all, Stretch code);

/// The first token that a statement may precede: in a constructor, the one behind this(…) or super(…).
std::size_t first_statement(const Tokens& all, Stretch code);

struct LocalVariable {
  std::string type;  // empty: it is not known, or two declarations differ
  bool is_initialised = true;
};
/// The variables that these tokens declare, but for those of generic types.
std::map<std::string, LocalVariable> locals_in(const Tokens& all, Stretch code);

/// The left sides of the assignments, increments and decrements among these tokens.
std::vector<Stretch> assigned_in(const Tokens& all, Stretch code);

}  // namespace heapsum::jml
