// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <array>
#include <cctype>

#include <heapsum/base/literals.hpp>

#include "comments.hpp"
#include "token.hpp"

namespace heapsum::jml {

namespace {

/// Longer ones first. Java's >> is two words, so that generic types close like brackets.
constexpr auto kSymbols = std::to_array<std::string_view>(
    {"<==>", "<=!=>", "==>", "<==", "<<=", "...", "->", "::", "==", "!=", "<=", ">=", "&&",
     "||",   "++",    "--",  "+=",  "-=",  "*=",  "/=", "%=", "&=", "|=", "^=", "<<", ".."});

bool starts_word(char c) {
  return std::isalpha(static_cast<unsigned char>(c)) != 0 || c == '_' || c == '$' ||
         static_cast<unsigned char>(c) >= 0x80;
}
bool goes_on(char c) { return starts_word(c) || std::isdigit(static_cast<unsigned char>(c)) != 0; }

class Lexer {
 public:
  Lexer(std::string_view text, Span where, bool in_annotation)
      : text_(text), at_(where.begin), end_(where.end), in_annotation_(in_annotation) {}

  Tokens all() {
    while (at_ < end_) step();
    return std::move(found_);
  }
  [[nodiscard]] const std::vector<Diagnostic>& warnings() const { return warnings_; }

 private:
  [[nodiscard]] std::string_view rest() const { return text_.substr(at_, end_ - at_); }
  [[nodiscard]] bool sees(std::string_view what) const {
    return text_.substr(at_, std::min<std::size_t>(what.size(), end_ - at_)) == what;
  }
  [[nodiscard]] char next(std::size_t ahead = 0) const {
    return at_ + ahead < end_ ? text_[at_ + ahead] : '\0';
  }

  void add(Token::Kind kind, std::size_t to) {
    to = std::min<std::size_t>(to, end_);
    found_.push_back({kind,
                      {static_cast<std::uint32_t>(at_), static_cast<std::uint32_t>(to)},
                      text_.substr(at_, to - at_)});
    at_ = to;
    is_line_start_ = false;
  }

  void step() {
    const char c = text_[at_];
    if (c == '\n') is_line_start_ = true;
    if (std::isspace(static_cast<unsigned char>(c)) != 0) {
      ++at_;
    } else if (in_annotation_ && sees("//@")) {  // "//@ model int n; //@ in g;" goes on
      at_ += 3;
    } else if (sees("//") || sees("/*")) {
      comment();
    } else if (in_annotation_ && c == '@' && is_line_start_) {
      ++at_;
    } else if (c == '"' || c == '\'') {
      add(Token::Kind::text, at_ + literal_length(rest()));
    } else if (std::isdigit(static_cast<unsigned char>(c)) != 0 ||
               (c == '.' && std::isdigit(static_cast<unsigned char>(next(1))) != 0)) {
      add(Token::Kind::number, number());
    } else if (starts_word(c)) {
      add(Token::Kind::word, word(at_));
    } else if (c == '\\' && starts_word(next(1))) {
      add(Token::Kind::backslash, word(at_ + 1));
    } else {
      symbol();
    }
  }

  void symbol() {
    for (const std::string_view s : kSymbols)
      if (sees(s)) return add(Token::Kind::symbol, at_ + s.size());
    add(Token::Kind::symbol, at_ + 1);
  }

  [[nodiscard]] std::size_t word(std::size_t from) const {
    while (from < end_ && goes_on(text_[from])) ++from;
    return from;
  }

  /// 1..5 is a range and 1.5 is not.
  [[nodiscard]] std::size_t number() const {
    std::size_t to = at_;
    while (to < end_ && (goes_on(text_[to]) || (text_[to] == '.' && !is_range(to)) ||
                         ((text_[to] == '+' || text_[to] == '-') && is_exponent(to))))
      ++to;
    return to;
  }
  [[nodiscard]] bool is_range(std::size_t at) const {
    return at + 1 < end_ && text_[at + 1] == '.';
  }
  [[nodiscard]] bool is_exponent(std::size_t at) const {
    const bool is_hexadecimal = next() == '0' && (next(1) == 'x' || next(1) == 'X');
    const char before = text_[at - 1];
    return is_hexadecimal ? before == 'p' || before == 'P' : before == 'e' || before == 'E';
  }

  void comment() {
    const std::size_t to = at_ + comment_length(rest());
    const Span where{static_cast<std::uint32_t>(at_), static_cast<std::uint32_t>(to)};
    if (!in_annotation_) {
      const bool follows = !found_.empty() && found_.back().kind == Token::Kind::annotation;
      if (is_jml(text_, where, follows ? std::optional(found_.back().where) : std::nullopt))
        return add(Token::Kind::annotation, to);
      if (auto warning = warning_about(text_, where)) warnings_.push_back(*std::move(warning));
    }
    at_ = to;
  }

  std::string_view text_;
  std::size_t at_, end_;
  bool in_annotation_;
  bool is_line_start_ = true;
  Tokens found_{};
  std::vector<Diagnostic> warnings_{};
};

}  // namespace

Tokens read_java(std::string_view text) {
  return Lexer(text, {0, static_cast<std::uint32_t>(text.size())}, false).all();
}

Tokens read_annotation(std::string_view text, Span where) {
  const std::size_t marker = marker_of(text.substr(where.begin, where.end - where.begin));
  Span inner{where.begin + static_cast<std::uint32_t>(marker) + 1, where.end};
  const bool is_block = text[where.begin + 1] == '*';
  if (is_block && text.substr(inner.begin, inner.end - inner.begin).ends_with("*/")) inner.end -= 2;
  while (is_block && inner.end > inner.begin && text[inner.end - 1] == '@') --inner.end;
  Tokens all = read_words(text, inner);
  if (!all.empty()) all[0].begins_comment = true;
  return all;
}

Tokens read_words(std::string_view text, Span where) { return Lexer(text, where, true).all(); }

std::vector<Diagnostic> misread_comments(std::string_view text) {
  Lexer lexer(text, {0, static_cast<std::uint32_t>(text.size())}, false);
  lexer.all();
  return lexer.warnings();
}

bool is_quantifier(const Token& t) {
  return t.is("\\forall") || t.is("\\exists") || t.is("\\num_of") || t.is("\\sum") ||
         t.is("\\product") || t.is("\\max") || t.is("\\min");
}

std::vector<Stretch> split_at_top(const Tokens& words, Stretch in, std::string_view by) {
  std::vector<Stretch> parts{{in.begin, in.end}};
  for (std::size_t i = in.begin; i < in.end; ++i) {
    if (words[i].opens()) {
      i = closing(words, i, in.end);
    } else if (words[i].is(by)) {
      parts.back().end = i;
      parts.push_back({i + 1, in.end});
    }
  }
  return parts;
}

Tokens part_of(const Tokens& words, Stretch in) {
  Tokens part;
  for (std::size_t i = in.begin; i < std::min(in.end, words.size()); ++i) part.push_back(words[i]);
  return part;
}

std::string written(const Tokens& all, std::size_t begin, std::size_t end) {
  std::string text;
  for (std::size_t i = begin; i < std::min(end, all.size()); ++i) {
    if (all[i].kind == Token::Kind::annotation) continue;
    const bool follows_word = !text.empty() && (goes_on(text.back()) || text.back() == '>');
    if (all[i].is_word() && follows_word) text += " ";
    text += all[i].text;
    if (all[i].is("?") || all[i].is("&")) text += " ";
  }
  return text;
}

std::size_t closing(const Tokens& all, std::size_t open) { return closing(all, open, all.size()); }

std::size_t closing(const Tokens& all, std::size_t open, std::size_t end) {
  std::size_t depth = 0;
  for (std::size_t i = open; i < end; ++i) {
    if (all[i].kind != Token::Kind::symbol) continue;
    if (all[i].is("(") || all[i].is("[") || all[i].is("{")) ++depth;
    if ((all[i].is(")") || all[i].is("]") || all[i].is("}")) && --depth == 0) return i;
  }
  return end;
}

}  // namespace heapsum::jml
