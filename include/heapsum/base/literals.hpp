// SPDX-License-Identifier: Apache-2.0
// Finds the end of a comment or a literal of Java, for all readers of its sources.
#pragma once

#include <cstddef>
#include <string_view>

namespace heapsum {

/// Returns the length of the comment that the text begins with, or 0. That of a line comment leaves the line break out.
std::size_t comment_length(std::string_view text);

/// Returns the length of the literal that the text begins with, or 0. One that is not closed ends with
/// its line, or with the text if it is a text block.
std::size_t literal_length(std::string_view text);

}  // namespace heapsum
