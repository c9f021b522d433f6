// SPDX-License-Identifier: Apache-2.0
#include <heapsum/base/unicode.hpp>

#include <algorithm>
#include <array>
#include <span>

namespace heapsum {

namespace {

struct CodeRange {
  char32_t first, last;
};

// clang-format off
constexpr auto kWideSpaces = std::to_array<CodeRange>({
    {0x85, 0x85}, {0xA0, 0xA0}, {0x1680, 0x1680}, {0x2000, 0x200B}, {0x2028, 0x2029},
    {0x202F, 0x202F}, {0x205F, 0x2060}, {0x3000, 0x3000}, {0xFEFF, 0xFEFF}});

// Whole blocks of scripts, so that no table of one version of Unicode is needed. The blocks of
// punctuation, arrows, operators and pictures are left out.
constexpr auto kWideLetters = std::to_array<CodeRange>({
    {0xAA, 0xAA}, {0xB5, 0xB5}, {0xBA, 0xBA}, {0xC0, 0xD6}, {0xD8, 0xF6}, {0xF8, 0x37D},
    {0x37F, 0x167F}, {0x1681, 0x1FFF}, {0x2070, 0x209F}, {0x2100, 0x218F}, {0x2C00, 0x2DFF},
    {0x3005, 0x3007}, {0x3040, 0xD7FF}, {0xF900, 0xFDCF}, {0xFE70, 0xFEFC}, {0xFF21, 0xFF3A},
    {0xFF41, 0xFF5A}, {0xFF66, 0xFFDC}, {0x10000, 0x1EFFF}, {0x20000, 0x3FFFF}});
// clang-format on

bool is_in(std::span<const CodeRange> ranges, char32_t code) {
  return std::ranges::any_of(ranges,
                             [&](CodeRange r) { return r.first <= code && code <= r.last; });
}

}  // namespace

std::optional<Character> first_character(std::string_view text) {
  if (text.empty()) return {};
  const auto lead = static_cast<unsigned char>(text[0]);
  if (lead < 0x80) return Character{lead, 1};
  if (lead < 0xC2 || lead > 0xF4) return {};
  std::size_t bytes = 2;
  if (lead >= 0xE0) bytes = lead >= 0xF0 ? 4 : 3;
  if (text.size() < bytes) return {};
  char32_t code = lead & (0x7FU >> bytes);
  for (const char c : text.substr(1, bytes - 1)) {
    if (!is_continuation_byte(c)) return {};
    code = code << 6U | (static_cast<unsigned char>(c) & 0x3FU);
  }
  constexpr auto kLeast = std::to_array<char32_t>({0x80, 0x800, 0x10000});  // by length
  const bool is_surrogate = code >= 0xD800 && code <= 0xDFFF;
  if (code < kLeast[bytes - 2] || code > 0x10FFFF || is_surrogate) return {};
  return Character{code, bytes};
}

std::size_t first_malformed(std::string_view text) {
  for (std::size_t at = 0; at < text.size();) {
    const auto c = first_character(text.substr(at));
    if (!c) return at;
    at += c->bytes;
  }
  return std::string_view::npos;
}

std::size_t wide_space_at(std::string_view text) {
  const auto c = first_character(text);
  return c && c->bytes > 1 && is_in(kWideSpaces, c->code) ? c->bytes : 0;
}

bool is_wide_letter(char32_t code) { return is_in(kWideLetters, code); }

std::string abbreviated(std::string text, std::size_t most_bytes) {
  if (text.size() <= most_bytes) return text;
  while (most_bytes > 0 && is_continuation_byte(text[most_bytes])) --most_bytes;
  text.resize(most_bytes);
  return text + "...";
}

}  // namespace heapsum
