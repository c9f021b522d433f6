// SPDX-License-Identifier: Apache-2.0
// Text in parts, and without the blanks around it.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace heapsum {

/// Returns one part more than the text has separators, so an empty text has one empty part.
std::vector<std::string> split_at(std::string_view text, std::string_view separator);
/// The same without an empty last part, as lines are counted.
std::vector<std::string> ended_by(std::string_view text, std::string_view separator);
/// Removes spaces, tabs and line breaks at both ends.
std::string without_blanks(std::string_view text);

}  // namespace heapsum
