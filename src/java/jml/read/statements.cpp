// SPDX-License-Identifier: Apache-2.0
#include "statements.hpp"

#include <algorithm>
#include <array>

namespace heapsum::jml {

namespace {

constexpr auto kAssignments = std::to_array<std::string_view>(
    {"=", "+=", "-=", "*=", "/=", "%=", "&=", "|=", "^=", "<<=", "++", "--"});
constexpr auto kNoTypes =
    std::to_array<std::string_view>({"return", "throw", "else", "do", "new", "case", "break",
                                     "continue", "assert", "yield", "instanceof"});
constexpr std::size_t kDeepestStatement = 2'000;

std::size_t opening(const Tokens& all, std::size_t close, std::size_t begin) {
  std::size_t depth = 0;
  for (std::size_t i = close; i > begin; --i) {
    if (all[i].closes()) ++depth;
    if (all[i].opens() && --depth == 0) return i;
  }
  return begin;
}

/// "a.b[i]" at the beginning of the tokens.
Stretch first_operand(const Tokens& all, Stretch in) {
  std::size_t end = in.begin;
  while (end < in.end &&
         (all[end].is_word() || all[end].is(".") || all[end].is("[") || all[end].is("(")))
    end = all[end].opens() ? closing(all, end, in.end) + 1 : end + 1;
  return {in.begin, std::min(end, in.end)};
}

/// The same at their end, before the first half of a ">>=".
Stretch last_operand(const Tokens& all, Stretch in) {
  while (in.end > in.begin + 1 && all[in.end - 1].is(">")) --in.end;
  std::size_t begin = in.end - 1;
  while (begin > in.begin + 1 && (all[begin].closes() || all[begin - 1].is("."))) {
    if (!all[begin].closes()) {
      begin -= 2;
      continue;
    }
    begin = opening(all, begin, in.begin);
    if (begin == in.begin || (!all[begin - 1].is_word() && !all[begin].is("["))) break;
    --begin;
  }
  return {begin, in.end};
}

class StatementReader {
 public:
  StatementReader(const Tokens& all, Stretch code) : all_(all), code_(code) {}

  std::vector<BodySite> sites() {
    for (std::size_t i = code_.begin; i < code_.end; ++i)
      if (is(i, "do")) do_tails_.insert(next(end_of(i + 1)));
    std::vector<BodySite> found;
    for (std::size_t i = code_.begin; i < code_.end; ++i) {
      if (!is_comment(i)) continue;
      BodySite& site = found.emplace_back();
      std::size_t begin = i;
      while (begin >= code_.begin + 2 && is_label(begin - 2)) begin -= 2;
      for (; is_comment(i) || is_label(i); i += is_comment(i) ? 1 : 2)
        if (is_comment(i)) site.comments.push_back(all_[i].where);
      site.position = position(begin, i);
      site.statement = {next(begin), end_of(i)};
      if (is(i, "for") || is(i, "while") || is(i, "do")) site.loop = loop(site.statement, i);
      if (begin == code_.begin) site.statement.begin = std::max(site.statement.begin, first());
    }
    return found;
  }

  [[nodiscard]] std::size_t first() const {
    const std::size_t i = next(code_.begin);
    return (is(i, "this") || is(i, "super")) && is(i + 1, "(") ? end_of(i) : code_.begin;
  }

 private:
  [[nodiscard]] bool is(std::size_t i, std::string_view what) const {
    return i < code_.end && all_[i].is(what);
  }
  [[nodiscard]] bool is_comment(std::size_t i) const {
    return i < code_.end && all_[i].kind == Token::Kind::annotation;
  }
  [[nodiscard]] std::size_t next(std::size_t i) const {
    while (is_comment(i)) ++i;
    return std::min(i, code_.end);
  }
  [[nodiscard]] std::size_t behind(std::size_t i) const {
    if (i >= code_.end) return code_.end;
    return std::min(all_[i].opens() ? closing(all_, i, code_.end) + 1 : i + 1, code_.end);
  }
  [[nodiscard]] bool is_label(std::size_t i) const {
    if (!is(i + 1, ":") || !all_[i].is_word() || is(i, "default")) return false;
    const Token& before = all_[i - 1];
    return is_comment(i - 1) || before.is(";") || before.is("{") || before.is("}") ||
           before.is(")") || before.is(":") || before.is("else") || before.is("do");
  }

  /// Returns the index behind the statement that begins at `i`.
  [[nodiscard]] std::size_t end_of(std::size_t i, std::size_t depth = 0) const {
    i = next(i);
    if (depth > kDeepestStatement) return code_.end;
    if (is(i, "{")) return behind(i);
    if (is(i, "}")) return i;
    if (is_label(i)) return end_of(i + 2, depth + 1);
    if (is(i, "if")) {
      const std::size_t end = end_of(behind(next(i + 1)), depth + 1);
      return is(next(end), "else") ? end_of(next(end) + 1, depth + 1) : end;
    }
    if (is(i, "for") || is(i, "while") || is(i, "switch") || is(i, "synchronized"))
      return end_of(behind(next(i + 1)), depth + 1);
    if (is(i, "try")) {
      do {
        while (i < code_.end && !is(i, "{")) i = behind(i);
        i = behind(i);
      } while (is(next(i), "catch") || is(next(i), "finally"));
      return i;
    }
    if (is(i, "do")) i = end_of(i + 1, depth + 1);
    while (i < code_.end && !is(i, ";") && !is(i, "}")) i = behind(i);
    return is(i, ";") ? i + 1 : i;
  }

  /// Of the comments and labels from `begin` up to `end`.
  [[nodiscard]] BodySite::Position position(std::size_t begin, std::size_t end) const {
    using enum BodySite::Position;
    const Token& before = all_[begin - 1];
    if (is(end, "else") || is(end, "catch") || is(end, "finally") || do_tails_.contains(end))
      return no_statement;
    if (before.is("else") || before.is("do")) return braceless;
    if (before.is(")")) {
      const std::size_t open = opening(all_, begin - 1, code_.begin);
      const Token& keyword = all_[open - 1];
      return keyword.is("if") || keyword.is("for") || keyword.is("while") ? braceless
                                                                          : no_statement;
    }
    if (before.is("{")) return is(end, "case") || is(end, "default") ? no_statement : in_block;
    if (before.is(";")) return follows_jump(begin - 1) ? dead : in_block;
    return before.is("}") || before.is(":") ? in_block : no_statement;
  }

  /// The statement that ends with this semicolon is a jump, and not the body of another statement.
  [[nodiscard]] bool follows_jump(std::size_t semicolon) const {
    std::size_t i = semicolon;
    while (i > code_.begin && !is(i - 1, ";") && !is(i - 1, "{") && !is(i - 1, "}")) --i;
    i = next(i);
    return is(i, "return") || is(i, "throw") || is(i, "break") || is(i, "continue");
  }

  [[nodiscard]] std::optional<LoopOutline> loop(Stretch statement, std::size_t keyword) const {
    LoopOutline made{.keyword = keyword};
    if (is(keyword, "do")) {
      made.kind = LoopOutline::Kind::do_while;
      made.body = {keyword + 1, end_of(keyword + 1)};
      return made;
    }
    if (!is(keyword + 1, "(")) return {};
    const std::size_t close = closing(all_, keyword + 1, code_.end);
    made.condition = {keyword + 2, close};
    made.body = {close + 1, statement.end};
    if (made.body.is_empty()) return {};
    if (is(keyword, "while")) return made;
    const std::vector<Stretch> parts = split_at_top(all_, made.condition, ";");
    if (parts.size() == 3) {
      made.condition = parts[1];
      return made;
    }
    made.kind = LoopOutline::Kind::for_each;
    made.condition = split_at_top(all_, made.condition, ":")[0];
    made.breaks = breaks(made.body, part_of(all_, {statement.begin, keyword}));
    return made;
  }

  [[nodiscard]] std::vector<Stretch> breaks(Stretch body, const Tokens& labels) const {
    std::vector<Stretch> found;
    std::size_t nested_until = 0;
    for (std::size_t i = body.begin; i + 1 < body.end; ++i) {
      if (i >= nested_until && (is(i, "for") || is(i, "while") || is(i, "do") || is(i, "switch")))
        nested_until = end_of(i);
      if (!is(i, "break")) continue;
      if (is(i + 1, ";") && i >= nested_until) found.push_back({i, i + 1});
      if (std::ranges::count(labels, all_[i + 1].text, &Token::text) > 0)
        found.push_back({i, i + 2});
    }
    return found;
  }

  const Tokens& all_;
  Stretch code_;
  std::set<std::size_t> do_tails_{};  // the `while` of each do statement
};

}  // namespace

std::vector<BodySite> body_sites(const Tokens& all, Stretch code) {
  return StatementReader(all, code).sites();
}

std::size_t first_statement(const Tokens& all, Stretch code) {
  return StatementReader(all, code).first();
}

std::map<std::string, LocalVariable> locals_in(const Tokens& all, Stretch code) {
  std::map<std::string, LocalVariable> found;
  for (std::size_t i = code.begin; i < code.end; ++i) {
    if (!all[i].is_word() || is_one_of(all[i].text, kNoTypes) || all[i].is("final")) continue;
    std::size_t name = i + 1;
    while (name + 1 < code.end && all[name].is("[") && all[name + 1].is("]")) name += 2;
    if (name + 1 >= code.end || !all[name].is_word() || all[name].is("instanceof") ||
        all[name + 1].is_word() || all[name + 1].is("(") || all[name + 1].is("."))
      continue;
    std::size_t end = name;
    while (end < code.end && !all[end].is(";") && !all[end].closes())
      end = all[end].opens() ? closing(all, end, code.end) + 1 : end + 1;
    end = std::min(end, code.end);
    if (all[name + 1].is(":")) end = name + 1;
    for (const Variable& v : declarators(all, {i, end})) {
      const std::string type = v.type == "var" ? "" : v.type;
      LocalVariable& known = found.try_emplace(v.name, LocalVariable{type}).first->second;
      if (known.type != type) known.type.clear();
      if (v.initial.empty() && !all[name + 1].is(":")) known.is_initialised = false;
    }
  }
  return found;
}

std::vector<Stretch> assigned_in(const Tokens& all, Stretch code) {
  std::vector<Stretch> found;
  for (std::size_t i = code.begin + 1; i + 1 < code.end; ++i) {
    const bool is_shift = all[i].is(">=") && all[i - 1].is(">");
    if (!is_shift && !is_one_of(all[i].text, kAssignments)) continue;
    const bool is_prefix =
        (all[i].is("++") || all[i].is("--")) && (all[i + 1].is_word() || all[i + 1].is("("));
    found.push_back(is_prefix ? first_operand(all, {i + 1, code.end})
                              : last_operand(all, {code.begin, i}));
  }
  return found;
}

}  // namespace heapsum::jml
