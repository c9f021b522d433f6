// SPDX-License-Identifier: Apache-2.0
#include "sketch.hpp"

#include <algorithm>
#include <cctype>
#include <span>
#include <string_view>
#include <vector>

#include <heapsum/base/files.hpp>
#include <heapsum/base/literals.hpp>
#include <heapsum/base/text_file.hpp>

namespace heapsum::programs {

namespace {

using Lexemes = std::span<const std::string_view>;

bool is_name_byte(char c) {
  const auto byte = static_cast<unsigned char>(c);
  return std::isalnum(byte) != 0 || c == '_' || c == '$' || byte >= 0x80;
}

/// Returns the length of the comment, literal or space at the start of the text, or 0.
std::size_t skipped_length(std::string_view text) {
  if (const std::size_t length = comment_length(text) + literal_length(text); length > 0)
    return length;
  return std::isspace(static_cast<unsigned char>(text[0])) != 0 ? 1 : 0;
}

std::vector<std::string_view> lexemes_of(std::string_view text) {
  std::vector<std::string_view> all;
  while (!text.empty()) {
    std::size_t length = skipped_length(text);
    if (length == 0) {
      while (length < text.size() && is_name_byte(text[length])) ++length;
      if (length == 0) length = text.starts_with("->") || text.starts_with("::") ? 2 : 1;
      all.push_back(text.substr(0, length));
    }
    text.remove_prefix(std::min(length, text.size()));
  }
  return all;
}

/// Takes what follows a declared name, or `new`. Returns the words before the body, without those in brackets, or none if no
/// body follows.
std::set<std::string> words_before_body(Lexemes rest) {
  std::set<std::string> words;
  int parentheses = 0, angles = 0;
  for (const std::string_view next : rest) {
    if (next == "(") ++parentheses;
    if (next == ")") --parentheses;
    if (parentheses > 0) continue;
    if (next == "<") ++angles;
    if (next == ">") --angles;
    if (next == "{" || next == "permits") return words;
    if (parentheses < 0 || next == ";" || next == "new" || (angles == 0 && next == "[")) break;
    if (angles == 0 && is_name_byte(next[0])) words.emplace(next);
  }
  return {};
}

std::string package_in(Lexemes all) {
  std::string path;
  const auto start = std::ranges::find(all, "package");
  for (auto at = start; at != all.end() && *at != ";"; ++at)
    if (at != start) path += *at == "." ? "/" : *at;
  return path;
}

}  // namespace

Sketch sketch_of(const std::string& file, const std::string& encoding) {
  auto text = read_text_file(file, TextKind::java, encoding);
  if (!text) text = read_file(file);
  if (!text) return {.has_code = true};
  const std::vector<std::string_view> all = lexemes_of(text.value());
  Sketch sketch{package_in(all)};
  for (Lexemes rest(all); rest.size() > 1; rest = rest.subspan(1)) {
    const std::string_view next = rest[0];
    sketch.has_lambda |= next == "->" || next == "::";
    sketch.has_code |= next == "{" || next == "(";
    if (is_name_byte(next[0])) sketch.words.emplace(next);
    if (next == "new") sketch.extended.merge(words_before_body(rest.subspan(1)));
    const bool declares =
        next == "class" || next == "interface" || next == "enum" || next == "record";
    if (!declares || !is_name_byte(rest[1][0])) continue;
    sketch.declared.emplace(rest[1]);
    sketch.extended.merge(words_before_body(rest.subspan(2)));
  }
  return sketch;
}

}  // namespace heapsum::programs
