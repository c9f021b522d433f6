// SPDX-License-Identifier: Apache-2.0
// Characters of UTF-8 text, and the classes of them that the readers tell apart.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace heapsum {

struct Character {
  char32_t code = 0;
  std::size_t bytes = 0;
};

/// Returns nothing if the text is empty or does not begin with well-formed UTF-8.
std::optional<Character> first_character(std::string_view text);

/// What stands for bytes that are no character.
inline constexpr std::string_view kReplacement = "\xEF\xBF\xBD";

/// Requires that the text begins with no character. Returns how many bytes one replacement stands for: all that could begin a
/// character, and at least one.
std::size_t replaced_bytes(std::string_view text);

void append_utf8(char32_t code, std::string& to);

/// Returns how many columns of a terminal the character takes: 2 if it is wide, and 0 for a combining mark.
std::size_t columns_of(char32_t code);

/// Returns the offset of the first byte that is not well-formed UTF-8, or npos.
std::size_t first_malformed(std::string_view text);

constexpr bool is_continuation_byte(char c) {
  return (static_cast<unsigned char>(c) & 0xC0U) == 0x80U;
}

/// Returns the length in bytes of the space beyond ASCII, such as a no-break space, that the text
/// begins with, or 0.
std::size_t wide_space_at(std::string_view text);

/// Letters beyond ASCII, with the marks that combine with them.
bool is_wide_letter(char32_t code);

/// Cuts a text that has more than so many bytes between two characters, and appends "...".
std::string abbreviated(std::string text, std::size_t most_bytes);

}  // namespace heapsum
