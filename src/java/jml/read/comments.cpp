// SPDX-License-Identifier: Apache-2.0
#include "comments.hpp"

#include <algorithm>
#include <cctype>

#include <fmt/format.h>

#include "keywords.hpp"

namespace heapsum::jml {

namespace {

std::string_view text_at(std::string_view text, Span where) {
  return text.substr(where.begin, where.end - where.begin);
}

/// heapsum is a static checker: the keys ESC and HEAPSUM are enabled.
bool do_keys_admit(std::string_view keys) {
  bool has_positive = false, is_asked_for = false;
  while (!keys.empty()) {
    const std::size_t end = std::min(keys.find_first_of("+-", 1), keys.size());
    const std::string_view key = keys.substr(1, end - 1);
    const bool is_enabled = key == "ESC" || key == "HEAPSUM";
    if (keys[0] == '-' && (is_enabled || key.empty())) return false;
    if (keys[0] == '+') {
      has_positive = true;
      is_asked_for = is_asked_for || is_enabled || key.empty();
    }
    keys.remove_prefix(end);
  }
  return !has_positive || is_asked_for;
}

bool has_clause_syntax(const Tokens& words) {
  return std::ranges::any_of(
      words, [](const Token& t) { return t.is(";") || t.kind == Token::Kind::backslash; });
}

}  // namespace

std::size_t marker_of(std::string_view comment) {
  std::size_t at = 2;
  if (at < comment.size() && (comment[at] == '+' || comment[at] == '-'))
    while (at < comment.size() && (std::isalnum(static_cast<unsigned char>(comment[at])) != 0 ||
                                   comment[at] == '+' || comment[at] == '-' || comment[at] == '_'))
      ++at;
  return at < comment.size() && comment[at] == '@' ? at : 0;
}

bool is_jml(std::string_view text, Span comment, std::optional<Span> before) {
  const std::size_t marker = marker_of(text_at(text, comment));
  if (marker == 0 || !do_keys_admit(text.substr(comment.begin + 2, marker - 2))) return false;
  const Tokens words = read_annotation(text, comment);
  if (words.empty()) return before.has_value();
  const Token& first = words[0];
  const bool is_lower = std::islower(static_cast<unsigned char>(first.text[0])) != 0;
  const bool is_attached = text[first.where.begin - 1] == '@';
  if (before) {
    const Tokens earlier = read_annotation(text, *before);
    const bool is_open =
        !earlier.empty() && earlier.back().kind == Token::Kind::symbol && !earlier.back().is(";");
    if (!is_attached || !first.is_word() || (is_open && (is_lower || has_clause_syntax(words))))
      return true;
  }
  if (first.is("{") && words.size() > 1 && words[1].is("|")) return true;
  if (!first.is_word()) return false;
  if (const Keyword* k = keyword_of(first.text)) {
    // "//@code for the parser" and "//@requires: a list" are prose.
    const bool is_clause = k->role == Keyword::Role::clause && k->kind != ClauseKind::set;
    if (words.size() > 1 && words[1].is(":")) return false;
    return is_clause || k->role == Keyword::Role::region || k->role == Keyword::Role::model ||
           has_clause_syntax(words) || words.size() == 1 || keyword_of(words[1].text) != nullptr ||
           !is_attached;
  }
  return is_lower &&
         (has_clause_syntax(words) || (!is_attached && !nearest_keyword(first.text).empty()));
}

std::optional<Diagnostic> warning_about(std::string_view text, Span comment) {
  const std::string_view all = text_at(text, comment);
  if (const std::size_t marker = marker_of(all); marker != 0) {
    const std::string_view keys = all.substr(2, marker - 2);
    if (do_keys_admit(keys)) return {};
    return Diagnostic{{comment.begin, comment.begin + static_cast<std::uint32_t>(marker) + 1},
                      fmt::format("the keys '{}' exclude this JML comment", keys),
                      "heapsum enables the keys ESC and HEAPSUM"};
  }
  const std::size_t at = all.find_first_not_of(" \t", 2);
  if (at == std::string_view::npos || all[at] != '@') return {};
  const auto begin = comment.begin + static_cast<std::uint32_t>(at);
  const Tokens words = read_words(text, {begin + 1, comment.end});
  const auto is_of_jml = [](const Token& t) { return keyword_of(t.text) != nullptr; };
  if (words.empty() || !is_of_jml(words[0])) return {};
  if (!has_clause_syntax(words) && !std::ranges::all_of(words, is_of_jml)) return {};
  return Diagnostic{{comment.begin, begin + 1},
                    "this comment is not JML, because a space precedes its @",
                    fmt::format("write {}@ to have it checked", all.substr(0, 2))};
}

}  // namespace heapsum::jml
