// SPDX-License-Identifier: Apache-2.0
// Tells JML comments from the other comments that begin with an @, such as "//@Override".
#pragma once

#include <optional>
#include <string_view>

#include "token.hpp"

namespace heapsum::jml {

/// Returns the offset of the @ in "//@", "/*@" or "//+ESC-RAC@"; 0 if the comment has another form.
std::size_t marker_of(std::string_view comment);

/// The comment is JML that heapsum reads. `before` is the JML comment that directly precedes it.
bool is_jml(std::string_view text, Span comment, std::optional<Span> before);

/// Returns a warning if a comment that is not read looks like JML.
std::optional<Diagnostic> warning_about(std::string_view text, Span comment);

}  // namespace heapsum::jml
