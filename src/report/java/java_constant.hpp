// SPDX-License-Identifier: Apache-2.0
// Java's literals, and the constants that a lowered program makes by methods of its own, read back from these.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include <heapsum/syntax/ast.hpp>

namespace heapsum::report {

/// Literals as Java source has them, with their quotes. Letters stand as they are; other characters beyond ASCII are escaped.
std::string string_literal(std::u16string_view units);
std::string char_literal(char16_t unit);

/// "text" with its quotes, or C.class.
std::string java_constant(const syntax::Program& program, const syntax::Invoke& call);

struct NamedOrdinal {
  syntax::ClassId of;
  std::string name;
  std::int64_t ordinal;
};
/// Finds the constructor calls that begin with a string literal and a number, as those of enum constants do.
std::vector<NamedOrdinal> constructor_calls_with_ordinals(const syntax::Program& program);

}  // namespace heapsum::report
