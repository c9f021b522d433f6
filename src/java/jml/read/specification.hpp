// SPDX-License-Identifier: Apache-2.0
// Reads JML comments into clauses, declarations and modifiers. Expressions are still tokens.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <heapsum/jml/weave.hpp>

#include "keywords.hpp"
#include "token.hpp"

namespace heapsum::jml {

struct Said {
  using Kind = ClauseKind;
  Kind kind;
  Span where;               // from its keyword to the semicolon
  Tokens words;             // the expression; of signals_only and assignable a list
  std::string exception{};  // of signals: its type
  std::string variable{};   // of signals: its name, or empty
  bool is_static = false, is_private = false;  // of a clause of a type
  bool has_semicolon = true;
  bool is_heap_only = false;  // a loop's frame in KeY's spelling, which leaves local variables out
};

/// A specification case. Nested cases are flattened, and `old` declarations are substituted.
struct Case {
  std::vector<Said> clauses;
  std::optional<Span> returns_only{};  // the keyword normal_behavior
  std::optional<Span> throws_only{};   // the keyword exceptional_behavior
};

/// "region r, e": e is empty where only r is said.
struct RegionWords {
  Span where;  // of the keyword
  std::string objects, elements;
};

/// A ghost or model member, from its type up to its semicolon or last brace.
struct JmlMember {
  enum class Kind : std::uint8_t { ghost_field, model_field, model_method };
  Kind kind;
  Span where;
  std::vector<std::string_view> modifiers;
  Tokens words;
  bool has_contract = false;
};

/// "in g" or "maps l \into g". It follows the declaration of a field.
struct GroupMember {
  std::string group;
  Tokens location;          // empty: the field
  std::size_t members = 0;  // so many JML members precede it in these comments
};

struct Skipped {
  Span where;
  std::string what;
  Lost lost = Lost::promise;
};

/// The content of consecutive JML comments.
struct Specification {
  std::vector<Case> cases{};    // of the next method
  std::vector<Said> of_type{};  // invariant, constraint, initially, represents
  std::vector<Said> in_body{};  // statements and loop specifications
  std::vector<JmlMember> members{};
  std::vector<GroupMember> groups{};
  std::vector<std::string_view> modifiers{};  // of the next Java declaration
  std::optional<RegionWords> region{};
  std::vector<Skipped> not_checked{};
  std::vector<Diagnostic> wrong{};

  [[nodiscard]] bool has(std::string_view modifier) const { return is_one_of(modifier, modifiers); }
  void add(Specification more);
};

enum class Where : std::uint8_t { before_member, in_body };

Specification read_specification(std::string_view text, const std::vector<Span>& annotations,
                                 Where where);

}  // namespace heapsum::jml
