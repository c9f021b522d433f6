// SPDX-License-Identifier: Apache-2.0
#include "reader.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include <heapsum/base/unicode.hpp>
#include <heapsum/syntax/size_limit.hpp>

#include "words.hpp"

namespace heapsum::syntax {

namespace {

enum class Dialect : std::uint8_t { javalite, racket };

constexpr std::string_view kDatumComment = "#;";
constexpr std::string_view kHereString = "#<<";

constexpr bool is_space(char c) {
  return c == ' ' || c == '\t' || c == '\n' || c == '\r' || c == '\f' || c == '\v';
}
constexpr char closing_of(char opening) {
  if (opening == '{') return '}';
  return opening == '(' ? ')' : ']';
}

class Reader {
 public:
  Reader(const Source& source, Span where, Dialect dialect)
      : source_(source),
        text_(source.text().substr(0, where.end)),
        at_(where.begin),
        is_racket_(dialect == Dialect::racket) {}
  Result<DatumTree, Diagnostic> run();
  Tokens tokens();

 private:
  /// A list whose closing bracket, or a prefix whose item, is still to come.
  struct OpenList {
    std::uint32_t datum;
    std::uint32_t last = Datum::kNone;
  };
  using Wrong = std::optional<Diagnostic>;

  [[nodiscard]] bool at_end() const { return at_ == text_.size(); }
  [[nodiscard]] bool sees(std::string_view what) const {
    return text_.substr(at_).starts_with(what);
  }
  [[nodiscard]] bool is_opening(char c) const {
    return c == '(' || c == '[' || (is_racket_ && c == '{');
  }
  [[nodiscard]] bool is_closing(char c) const {
    return c == ')' || c == ']' || (is_racket_ && c == '}');
  }
  [[nodiscard]] bool is_prefix(char c) const {
    return is_racket_ && (c == ',' || c == '\'' || c == '`');
  }
  [[nodiscard]] bool ends_word(std::size_t at) const;
  [[nodiscard]] bool is_outside() const { return open_.size() == (is_racket_ ? 1 : 0); }
  Wrong skip_blanks();
  Wrong skip_block_comment();
  Wrong read_token();
  Wrong open(Datum::Kind kind, std::uint32_t length);
  Wrong close();
  Wrong word();
  Wrong string();
  Wrong here_string();
  void add_word(std::size_t end);
  void finish(std::uint32_t datum);
  [[nodiscard]] Wrong wrong_outside() const;
  [[nodiscard]] Wrong wrong_end() const;
  [[nodiscard]] Span here(std::uint32_t length) const { return {at_, at_ + length}; }

  const Source& source_;
  std::string_view text_;
  std::uint32_t at_;
  bool is_racket_;
  DatumTree tree_;
  std::vector<OpenList> open_;
};

Result<DatumTree, Diagnostic> Reader::run() {
  if (source_.text().size() > kMaxTextBytes)
    return Failure{Diagnostic{{0, 0}, "the text is longer than 64 MiB", {}}};
  if (is_racket_) {
    tree_.data.push_back({here(0), Datum::Kind::list});
    open_.push_back({0});
  }
  for (;;) {
    if (Wrong wrong = skip_blanks()) return Failure{std::move(*wrong)};
    if (at_end()) break;
    if (Wrong wrong = wrong_outside()) return Failure{std::move(*wrong)};
    if (Wrong wrong = read_token()) return Failure{std::move(*wrong)};
  }
  if (Wrong wrong = wrong_end()) return Failure{std::move(*wrong)};
  return std::move(tree_);
}

Tokens Reader::tokens() {
  std::vector<Span> all;
  while (!skip_blanks()) {
    if (at_end()) return {.spans = std::move(all), .is_complete = true};
    const std::uint32_t begin = at_;
    const char c = text_[at_];
    if (is_opening(c) || is_closing(c))
      ++at_;
    else if (sees(kDatumComment))
      at_ += 2;
    else if (c == '"' ? string() : word())
      break;
    all.push_back({begin, at_});
  }
  return {.spans = std::move(all), .is_complete = false};
}

/// Outside of all brackets, a Javalite text has one list and comments.
Reader::Wrong Reader::wrong_outside() const {
  if (!is_outside() || sees(kDatumComment)) return {};
  if (tree_.data.empty()) {
    if (is_opening(text_[at_])) return {};
    return Diagnostic{here(1), "a program starts with '('", std::string(kProgramShape)};
  }
  if (is_closing(text_[at_]))
    return Diagnostic{here(1), fmt::format("'{}' closes nothing", text_[at_]),
                      fmt::format("the {} ended before it: there is a closing bracket too many",
                                  is_racket_ ? "form" : "program")};
  if (is_racket_) return {};
  return Diagnostic{here(1), "text after the end of the program",
                    "the program is one list: its first bracket was closed before this"};
}

Reader::Wrong Reader::wrong_end() const {
  if (tree_.data.empty())
    return Diagnostic{here(0), "there is no program here", std::string(kProgramShape)};
  if (is_outside()) return {};
  const Datum& open = tree_.data[open_.back().datum];
  if (open.kind != Datum::Kind::list)
    return Diagnostic{
        open.where, fmt::format("nothing follows {}", quoted(source_.text_of(open.where))), {}};
  const char bracket = text_[open.where.begin];
  const std::size_t left = open_.size() - (is_racket_ ? 1 : 0);
  return Diagnostic{
      open.where, fmt::format("'{}' is never closed", bracket),
      fmt::format("the text ends where a '{}' is expected; {} left open", closing_of(bracket),
                  left == 1 ? "1 bracket is" : fmt::format("{} brackets are", left))};
}

Reader::Wrong Reader::skip_blanks() {
  while (!at_end()) {
    if (is_space(text_[at_])) {
      ++at_;
    } else if (const std::size_t space = wide_space_at(text_.substr(at_)); space > 0) {
      at_ += static_cast<std::uint32_t>(space);
    } else if (text_[at_] == ';') {
      at_ = static_cast<std::uint32_t>(std::min(text_.find('\n', at_), text_.size()));
    } else if (!sees("#|")) {
      break;
    } else if (Wrong wrong = skip_block_comment()) {
      return wrong;
    }
  }
  return {};
}

Reader::Wrong Reader::skip_block_comment() {
  const Span opening = here(2);
  for (std::size_t depth = 0; !at_end();) {
    const bool opens = sees("#|");
    const bool closes = sees("|#");
    at_ += opens || closes ? 2 : 1;
    if (opens) ++depth;
    if (closes && --depth == 0) return {};
  }
  return Diagnostic{opening, "the comment is never closed", "it ends with |#"};
}

Reader::Wrong Reader::read_token() {
  const char c = text_[at_];
  if (is_opening(c)) return open(Datum::Kind::list, 1);
  if (is_closing(c)) return close();
  if (c == '"') return string();
  if (sees(kDatumComment)) return open(Datum::Kind::hash, 2);
  if (is_racket_ && sees(kHereString)) return here_string();
  if (!is_prefix(c)) return word();
  if (sees(",@")) return open(Datum::Kind::splice, 2);
  return open(c == ',' ? Datum::Kind::unquote : Datum::Kind::quote, 1);
}

Reader::Wrong Reader::open(Datum::Kind kind, std::uint32_t length) {
  if (open_.size() == kMaxNesting)
    return Diagnostic{here(1), fmt::format("brackets nested deeper than {}", kMaxNesting),
                      "give the inner part a method of its own"};
  open_.push_back({static_cast<std::uint32_t>(tree_.data.size())});
  tree_.data.push_back({here(length), kind});
  at_ += length;
  return {};
}

Reader::Wrong Reader::close() {
  const std::uint32_t id = open_.back().datum;
  Datum& list = tree_.data[id];
  if (list.kind != Datum::Kind::list) return wrong_end();
  const char opening = text_[list.where.begin];
  if (text_[at_] != closing_of(opening)) {
    const Place place = source_.place(list.where.begin);
    return Diagnostic{here(1),
                      fmt::format("'{}' cannot close the '{}' of {}:{}", text_[at_], opening,
                                  place.line, place.column),
                      fmt::format("'{}' is expected here", closing_of(opening))};
  }
  list.where.end = ++at_;
  open_.pop_back();
  finish(id);
  return {};
}

bool Reader::ends_word(std::size_t at) const {
  if (at >= text_.size()) return true;
  const char c = text_[at];
  return is_space(c) || is_opening(c) || is_closing(c) || is_prefix(c) || c == ';' || c == '"' ||
         wide_space_at(text_.substr(at)) > 0;
}

/// In Racket, a character behind a backslash and the text between two bars belong to the word.
Reader::Wrong Reader::word() {
  std::size_t end = at_;
  for (; !ends_word(end); ++end) {
    if (!is_racket_) continue;
    if (text_[end] == '\\') {
      ++end;
    } else if (text_[end] == '|') {
      end = text_.find('|', end + 1);
      if (end == std::string_view::npos) return Diagnostic{here(1), "'|' is never closed", {}};
    }
  }
  end = std::min(end, text_.size());
  const std::string_view read = text_.substr(at_, end - at_);
  const bool is_glued =
      end < text_.size() && (is_opening(text_[end]) || is_prefix(text_[end]) || text_[end] == '"');
  const bool takes_item =
      read == "#" || read == "#s" || read == "#rx" || read == "#px" || read.starts_with("#hash");
  if (is_racket_ && is_glued && takes_item)
    return open(Datum::Kind::hash, static_cast<std::uint32_t>(read.size()));
  add_word(end);
  return {};
}

/// To the next quote that has no backslash before it; in Javalite, on the same line.
Reader::Wrong Reader::string() {
  const auto goes_on = [&](std::size_t at) {
    return at < text_.size() && (is_racket_ || text_[at] != '\n');
  };
  std::size_t end = at_ + 1;
  while (goes_on(end) && text_[end] != '"') end += text_[end] == '\\' && goes_on(end + 1) ? 2 : 1;
  if (!goes_on(end))
    return Diagnostic{
        here(1), "the string is never closed",
        is_racket_ ? "" : "it ends with a '\"' on the same line; a new line in it is written \\n"};
  add_word(end + 1);
  return {};
}

/// #<<END, and the lines up to one that is END.
Reader::Wrong Reader::here_string() {
  const auto line_at = [&](std::size_t at) { return text_.substr(at, text_.find('\n', at) - at); };
  const std::string_view first = line_at(at_);
  for (std::size_t at = at_ + first.size() + 1; at < text_.size();) {
    const std::string_view line = line_at(at);
    if (line == first.substr(kHereString.size())) return add_word(at + line.size()), Wrong{};
    at += line.size() + 1;
  }
  return Diagnostic{here(3), "the string is never closed", {}};
}

void Reader::add_word(std::size_t end) {
  const Span where{at_, static_cast<std::uint32_t>(end)};
  tree_.data.push_back({where, Datum::Kind::word});
  at_ = where.end;
  finish(static_cast<std::uint32_t>(tree_.data.size() - 1));
}

/// Gives a complete datum to what is open. That completes a prefix too; a comment is forgotten.
void Reader::finish(std::uint32_t datum) {
  while (!open_.empty()) {
    OpenList& open = open_.back();
    Datum& parent = tree_.data[open.datum];
    (open.last == Datum::kNone ? parent.first : tree_.data[open.last].next) = datum;
    open.last = datum;
    if (parent.kind == Datum::Kind::list) return;
    const bool is_comment = source_.text_of(parent.where) == kDatumComment;
    parent.where.end = at_;
    datum = open.datum;
    open_.pop_back();
    if (is_comment) return tree_.data.resize(datum);
  }
}

}  // namespace

std::vector<DatumId> DatumTree::items(DatumId list) const {
  std::vector<DatumId> out;
  for (std::uint32_t item = (*this)[list].first; item != Datum::kNone; item = data[item].next)
    out.emplace_back(item);
  return out;
}

Result<DatumTree, Diagnostic> read(const Source& source) {
  const Span all{0, static_cast<std::uint32_t>(source.text().size())};
  return Reader(source, all, Dialect::javalite).run();
}

Tokens tokens_of(const Source& source) {
  const Span all{0, static_cast<std::uint32_t>(source.text().size())};
  return Reader(source, all, Dialect::javalite).tokens();
}

Result<DatumTree, Diagnostic> read_racket(const Source& source, std::size_t file) {
  return Reader(source, source.files()[file].where, Dialect::racket).run();
}

}  // namespace heapsum::syntax
