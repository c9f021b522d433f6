// SPDX-License-Identifier: Apache-2.0
// Exact integer arithmetic as Java text. A result is computed in the narrowest of int, long and Jml.Big (128 bits) that must
// hold it. Where the type of an operand is not known here, javac picks an overload of Jml.add and its like. A value that fits
// nowhere ends the path as unsupported; it never wraps.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "text.hpp"

namespace heapsum::jml {

/// A translated expression.
struct Java {
  Text text;
  std::string type{};           // empty: only javac knows
  unsigned bits = 0;            // of an integer: so many hold it, with its sign
  std::optional<Text> plain{};  // where `text` has a wider type: the expression as Java computes it

  [[nodiscard]] bool is_big() const { return bits > 64; }
  [[nodiscard]] bool is_floating() const;
  [[nodiscard]] const Text& wrapped() const { return plain ? *plain : text; }
};

/// An expression of a declared type.
Java typed(Text text, const std::string& type);
/// `number` is a literal, with its sign.
Java literal_number(Text text, const std::string& number);

/// Of + - * / %.
Java exact(std::string_view op, const Java& a, const Java& b);
/// The same as Java computes it.
Java wrapping(std::string_view op, const Java& a, const Java& b);
/// Of == != < <= > >=.
Java compared(const Text& op, const Java& a, const Java& b);
Java conditional(const Text& condition, const Java& a, const Java& b);

/// With a primitive type in place of Jml.Big.
Java primitive(const Java& a);
/// With the type that Java gives the expression, as an argument or an assigned value needs it.
Java narrowed(const Java& a);
/// As the value of a ghost or model variable of that type.
Text stored(const Java& a, const std::string& type);
/// As an index: one that does not fit an int is out of bounds.
Text as_index(const Java& a);

}  // namespace heapsum::jml
