// SPDX-License-Identifier: Apache-2.0
// Strings and builders whose characters were forgotten keep a lower bound on their length. That shows that a call such as
// `out.setLength(out.length() - 2)` does not fail.
#pragma once

#include <span>

#include "run.hpp"

namespace heapsum::closure {

/// Returns what is known of the text that a builder appends for this value.
Run::Text text_of(World& world, const Run& run, const Value& value);

/// The builder becomes opaque, and grows by the text of the value.
void append_text(World& world, Run& run, Location builder, const Value& part);

/// The first operand is an opaque string or builder. Returns no result if the call may fail or needs the characters.
std::optional<Value> call_on_text(World& world, Run& run, const syntax::Method& method,
                                  std::span<const Value> operands);

}  // namespace heapsum::closure
