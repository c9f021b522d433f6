// SPDX-License-Identifier: Apache-2.0
// What the constructors of a class check: no object has what they refuse. Only fields count that keep for ever what a
// constructor has put there.
#pragma once

#include "escape/escape.hpp"

namespace heapsum::assumptions {

inline constexpr std::string_view kNewArray = "[";

struct Term {
  std::string text{};  // in Javalite, with {parameter 1}; of a new array its length; empty: unknown
  std::string type{};  // a descriptor, which is I for all short numbers; or kNewArray
  std::optional<std::string> columns{};  // the length of the rows of `new int[r][c]`

  [[nodiscard]] bool is_reference() const { return type.size() > 1; }
  [[nodiscard]] bool is_number() const { return !text.empty() && (type == "I" || type == "J"); }
};

/// A path through a constructor that returns.
struct Run {
  std::vector<std::string> conditions{};
  std::map<std::string_view, Term> fields{};  // by name
};

/// Returns the condition on all such fields of the object p0, in Javalite; empty if it says nothing of this field.
std::string constructed(OwnCode& code, Escape& escape, const FieldPlace& field);

// runs.cpp
/// Returns nothing if the constructor lets `this` out, or has a loop, a handler or too many paths.
std::optional<std::vector<Run>> returning_runs(OwnCode& code, const OwnMethod& constructor);
/// Returns the term for a field of the object `of`.
std::string field_text(const std::string& of, const FieldPlace& place);
/// Deserialization leaves the field null or 0.
bool is_left_empty(OwnCode& code, const FieldPlace& field);
/// The constructor calls another one of its class, which does the work.
bool delegates(const OwnMethod& constructor);

}  // namespace heapsum::assumptions
