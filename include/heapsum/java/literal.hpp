// SPDX-License-Identifier: Apache-2.0
// Java's literals.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include <heapsum/java/value.hpp>

namespace heapsum::java {

enum class Style : std::uint8_t {
  report,     // letters beyond ASCII stay, and numbers have no suffix or cast
  statement,  // ASCII that compiles, also after a report has wrapped it at spaces
  test        // ASCII that compiles with any release of Java
};

/// Returns a string literal without its quotes.
std::string escaped(const CodeUnits& units, Style style);
std::string literal(const CodeUnits& units, Style style);
std::string literal(Primitive value, Style style);
/// Returns an expression for a string, a box, a constant or the object of a static field; nothing for another object.
std::optional<std::string> literal(const Object& object, Style style);

}  // namespace heapsum::java
