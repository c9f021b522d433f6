// SPDX-License-Identifier: Apache-2.0
// The objects and access paths of one state for which the source language has a form of its own. Javalite has none.
#pragma once

#include <optional>
#include <string>
#include <variant>
#include <vector>

#include <heapsum/semantics/heap.hpp>

namespace heapsum::report {

/// start.field.field…: a long list has long paths, so the last field is counted, not repeated.
struct AccessText {
  /// backing: an array or list that holds another object's value. equation: the text is `x = C.F`.
  enum class Visibility : std::uint8_t { shown, backing, equation, internal };
  std::string start, field;
  std::size_t times;
  Visibility visibility = Visibility::shown;
  std::size_t operator_at = 0;  // in an equation between terms
  bool is_late = false;         // it passes a field after a write
};

/// An empty string means that there is no such form.
class ValueNames {
 public:
  struct Elements {
    bool is_map = false;  // each key is followed by its value
    std::vector<semantics::Value> values{};
  };
  /// The name of the last field, or the text of the whole path.
  using Hop = std::variant<std::string, AccessText>;

  virtual ~ValueNames() = default;

  /// True for an object that is shown without its fields: a string, a box, an enum constant.
  [[nodiscard]] virtual bool is_value(semantics::Location) const { return false; }
  /// Returns "ab" with its quotes, 7, or Color.RED.
  [[nodiscard]] virtual std::string literal(semantics::Location) const { return {}; }
  /// Returns the elements of a library's collection whose structure does not depend on the input.
  [[nodiscard]] virtual std::optional<Elements> elements(semantics::Location) const { return {}; }
  /// Returns the quoted content of such a string builder.
  [[nodiscard]] virtual std::string built_string(semantics::Location) const { return {}; }
  /// True if the path, which has a base, leads into an object that never changes. Reports leave out the writes that fill it.
  [[nodiscard]] virtual bool is_inside_value(const semantics::AccessPath&) const { return false; }
  /// True if the path, which has a base, ends in a field that a library keeps to itself.
  [[nodiscard]] virtual bool is_library_field(const semantics::AccessPath&) const { return false; }
  /// True if the expression tests only values that the front end has added to the input.
  [[nodiscard]] virtual bool is_bookkeeping(syntax::ExprId) const { return false; }
  /// The path has a base, whose text is known.
  [[nodiscard]] virtual std::optional<Hop> hop(const semantics::AccessPath&) const { return {}; }
  [[nodiscard]] virtual std::string number(guard::NumberTerm) const { return {}; }
  /// Returns `t = value`, or its negation.
  [[nodiscard]] virtual std::string equation(guard::NumberTerm /*t*/, std::int64_t /*value*/,
                                             bool /*holds*/) const {
    return {};
  }
};

}  // namespace heapsum::report
