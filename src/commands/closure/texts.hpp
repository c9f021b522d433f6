// SPDX-License-Identifier: Apache-2.0
// Strings and builders whose characters were forgotten keep a lower bound on their length. That shows that a call such as
// `out.setLength(out.length() - 2)` does not fail. In a pair they also keep their pieces, which the versions must share.
#pragma once

#include <span>

#include "run.hpp"

namespace heapsum::closure {

/// Returns what is known of the text that a builder appends for this value, which has the type of the method's last parameter.
Run::Text text_of(World& world, const Run& run, const Value& value, const syntax::Method& of);

/// The builder or joiner becomes opaque, and grows by the part.
void append_text(World& world, Run& run, Location builder, const Run::Text& part);

/// Returns the result of String.format. Returns none if that may fail, or runs code of the program.
std::optional<Run::Text> formatted_text(World& world, const Run& run, Location format,
                                        Location arguments);

/// Returns the result of the JDK's join of a prefix, a suffix, a delimiter, an array and a count; none if none of these is opaque.
std::optional<Run::Text> joined_text(World& world, const Run& run, std::span<const Value> operands,
                                     const syntax::Method& of);

/// The first operand is an opaque string or builder. Returns no result if the call may fail or needs the characters.
std::optional<Value> call_on_text(World& world, Run& run, const syntax::Method& method,
                                  std::span<const Value> operands);

}  // namespace heapsum::closure
