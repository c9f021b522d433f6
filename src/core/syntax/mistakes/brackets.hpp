// SPDX-License-Identifier: Apache-2.0
// Locates a missing or extra bracket by the indentation of a text that does not parse.
//
// Each line whose indentation disagrees with the brackets suggests a repair. Styles of indentation differ, so the parser
// judges the repaired texts. The work is bounded, and indentation never changes the meaning of a program.
#pragma once

#include <functional>
#include <optional>

#include <heapsum/base/source.hpp>

namespace heapsum::syntax {

/// Returns the line of the first syntax error, or nothing if the text parses.
using FirstError = std::function<std::optional<std::uint32_t>(const Source&)>;

/// Returns nothing if the indentation does not explain the failure.
std::optional<Diagnostic> wrong_bracket(const Source& source, const FirstError& first_error);

}  // namespace heapsum::syntax
