// SPDX-License-Identifier: Apache-2.0
#include <heapsum/base/unicode.hpp>

#include <algorithm>
#include <array>
#include <span>

#include <utf8proc.h>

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
  utf8proc_int32_t code = 0;
  const utf8proc_ssize_t bytes = utf8proc_iterate(
      reinterpret_cast<const utf8proc_uint8_t*>(text.data()), std::ssize(text), &code);
  if (bytes < 0) return {};
  return Character{static_cast<char32_t>(code), static_cast<std::size_t>(bytes)};
}

std::size_t replaced_bytes(std::string_view text) {
  for (std::size_t bytes = std::min<std::size_t>(text.size(), 3); bytes > 1; --bytes)
    if (const auto whole = first_character(std::string(text.substr(0, bytes)) + "\x80\x80");
        whole && whole->bytes > bytes)
      return bytes;
  return 1;
}

void append_utf8(char32_t code, std::string& to) {
  std::array<utf8proc_uint8_t, 4> bytes{};
  to.append(bytes.begin(), bytes.begin() + utf8proc_encode_char(static_cast<utf8proc_int32_t>(code),
                                                                bytes.data()));
}

std::size_t columns_of(char32_t code) {
  return static_cast<std::size_t>(utf8proc_charwidth(static_cast<utf8proc_int32_t>(code)));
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
