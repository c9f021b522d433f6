// SPDX-License-Identifier: Apache-2.0
// Quoting for the command lines that reports print.
#pragma once

#include <algorithm>
#include <cctype>
#include <string>
#include <string_view>

namespace heapsum {

/// Returns text that a POSIX shell reads as this one word.
inline std::string shell_word(const std::string& word) {
  const auto is_plain = [](unsigned char c) {
    return std::isalnum(c) != 0 || std::string_view("+,-./:=@_").contains(static_cast<char>(c));
  };
  if (!word.empty() && std::ranges::all_of(word, is_plain)) return word;
  std::string text = "'";
  for (const char c : word) text += c == '\'' ? std::string("'\\''") : std::string(1, c);
  return text + "'";
}

}  // namespace heapsum
