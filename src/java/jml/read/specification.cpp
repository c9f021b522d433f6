// SPDX-License-Identifier: Apache-2.0
#include "specification.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "clause_end.hpp"

namespace heapsum::jml {

namespace {

using Kind = Said::Kind;
using Role = Keyword::Role;

constexpr std::size_t kLongestClause = 20'000;  // tokens, with `old` declarations substituted

/// A case that is being read, with its `old` declarations.
struct OpenCase {
  Case so_far{};
  std::map<std::string_view, Tokens> olds{};
  bool is_begun = false;
};

class SpecificationReader {
 public:
  SpecificationReader(std::string_view text, const std::vector<Span>& annotations, Where where)
      : where_(where) {
    for (const Span a : annotations)
      std::ranges::move(read_annotation(text, a), std::back_inserter(all_));
  }

  Specification read() {
    while (at_ < all_.size()) step();
    end_case();
    std::ranges::move(modifiers_, std::back_inserter(found_.modifiers));
    return std::move(found_);
  }

 private:
  void wrong(Span where, std::string message) {
    found_.wrong.push_back({where, std::move(message), {}});
  }
  void skipped(Span where, std::string what, Lost lost) {
    const bool is_run = where_ == Where::in_body && lost == Lost::promise;
    found_.not_checked.push_back({where, std::move(what), is_run ? Lost::check : lost});
  }
  [[nodiscard]] bool sees(std::size_t ahead, std::string_view what) const {
    return at_ + ahead < all_.size() && all_[at_ + ahead].is(what);
  }

  Case& current() {
    case_.is_begun = true;
    return case_.so_far;
  }
  void end_case() {
    if (case_.is_begun) found_.cases.push_back(std::move(case_.so_far));
    case_ = around_.empty() ? OpenCase{} : around_.back();
    case_.is_begun = false;
  }

  void step() {
    const Token t = all_[at_];
    if (t.is("{") && sees(1, "|")) {
      around_.push_back(case_);
      at_ += 2;
    } else if (t.is("|") && sees(1, "}")) {
      if (!around_.empty()) around_.pop_back();
      end_case();
      at_ += 2;
    } else if (t.is(";")) {
      ++at_;
    } else if (const Keyword* k = keyword_of(t.text)) {
      known(*k, t);
    } else {
      const std::string_view near = nearest_keyword(t.text);
      const std::string hint = near.empty() ? "" : fmt::format("; did you mean '{}'?", near);
      skipped(take_clause(Kind::assume).where,
              fmt::format("unknown JML keyword '{}'{}", t.text, hint), Lost::assumption);
    }
  }

  void known(const Keyword& k, const Token& t) {
    const std::string word(t.text);
    switch (k.role) {
      case Role::clause: return clause(k.kind);
      case Role::modifier: modifiers_.push_back(t.text); break;
      case Role::unchecked_modifier: skipped(t.where, word, Lost::promise); break;
      case Role::unchecked_promise: return skipped(take_clause({}).where, word, Lost::promise);
      case Role::unchecked_assumption:
        return skipped(take_clause({}).where, word, Lost::assumption);
      case Role::without_obligation: take_clause({}); return;
      case Role::also: end_case(); break;
      case Role::normal_behavior: current().returns_only = t.where; break;
      case Role::exceptional_behavior: current().throws_only = t.where; break;
      case Role::ghost: return member(JmlMember::Kind::ghost_field);
      case Role::model: return member(JmlMember::Kind::model_field);
      case Role::old: return old_declaration();
      case Role::in:
      case Role::maps: return groups(k.role);
      case Role::region: return region();
    }
    ++at_;
  }

  /// Takes the keyword, the tokens behind it, and their semicolon.
  Said take_clause(Kind kind) {
    const std::size_t begin = at_, end = clause_end(all_, at_);
    const bool has_semicolon = end < all_.size() && all_[end].is(";");
    at_ = has_semicolon ? end + 1 : end;
    Said said{
        kind, {all_[begin].where.begin, all_[at_ - 1].where.end}, part_of(all_, {begin + 1, end})};
    said.has_semicolon = has_semicolon;
    return said;
  }

  /// The modifiers since the last clause, but for those that only a method can have.
  std::vector<std::string_view> take_modifiers() {
    std::vector<std::string_view> own;
    for (const std::string_view m : std::exchange(modifiers_, {}))
      (m.ends_with("_by_default") || m.ends_with("_math") || m.ends_with("pure") ? found_.modifiers
                                                                                 : own)
          .push_back(m);
    return own;
  }

  void clause(Kind kind) {
    const Token word = all_[at_];
    Said said = take_clause(kind);
    if (kind == Kind::signals && !take_exception(said)) return;
    const bool may_be_empty = kind == Kind::signals || kind == Kind::unreachable;
    if (said.words.empty() && !may_be_empty)
      return wrong(word.where, fmt::format("'{}' needs an expression", word.text));
    if (said.words.size() == 1 && said.words[0].is("\\not_specified")) return;
    if (auto bracket = unbalanced(said.words)) return found_.wrong.push_back(*std::move(bracket));
    keep(std::move(said), word);
  }

  void keep(Said said, const Token& word) {
    said.is_heap_only = said.kind == Kind::assignable && !found_.in_body.empty();
    if (said.is_heap_only) said.kind = Kind::loop_writes;
    const bool is_statement = said.kind >= Kind::assert_that;
    if (is_statement != (where_ == Where::in_body)) {
      const char* where = is_statement ? "outside of" : "inside";
      return skipped(said.where, fmt::format("{} {} a method body", word.text, where),
                     Lost::promise);
    }
    if (is_statement) {
      found_.in_body.push_back(std::move(said));
    } else if (said.kind >= Kind::invariant) {
      const std::vector<std::string_view> modifiers = take_modifiers();
      said.is_static = is_one_of("static", modifiers);
      said.is_private = is_one_of("private", modifiers);
      found_.of_type.push_back(std::move(said));
    } else {
      const bool is_after = said.kind == Kind::ensures || said.kind == Kind::signals;
      said.words = with_olds(said.words, is_after ? "\\old" : "");
      current().clauses.push_back(std::move(said));
    }
  }

  /// "old T x = e;": x stands for ((T) (e)) in the rest of the case.
  void old_declaration() {
    const Said said = take_clause({});
    const Tokens& words = said.words;
    const auto is =
        static_cast<std::size_t>(std::ranges::find(words, "=", &Token::text) - words.begin());
    if (is < 2 || is + 1 >= words.size() || unbalanced(words))
      return wrong(said.where, "an old declaration has the form: old T x = e;");
    const Token open{Token::Kind::symbol, said.where, "("}, close{open.kind, said.where, ")"};
    Tokens value{open};
    std::ranges::copy(part_of(words, {0, is - 1}), std::back_inserter(value));
    value.insert(value.end(), {close, open});
    std::ranges::copy(with_olds(part_of(words, {is + 1, words.size()}), ""),
                      std::back_inserter(value));
    value.push_back(close);
    case_.olds[words[is - 1].text] = std::move(value);
  }

  Tokens with_olds(const Tokens& words, std::string_view function) {
    Tokens all;
    for (std::size_t i = 0; i < words.size(); ++i) {
      const Span where = words[i].where;
      const auto old = case_.olds.find(words[i].text);
      if (old == case_.olds.end() || (i > 0 && words[i - 1].is(".")) ||
          (i + 1 < words.size() && words[i + 1].is("("))) {
        all.push_back(words[i]);
        continue;
      }
      if (all.size() + old->second.size() > kLongestClause) {
        wrong(where, "the clause is too long with its old declarations substituted");
        return words;
      }
      if (!function.empty()) all.push_back({Token::Kind::backslash, where, function});
      all.push_back({Token::Kind::symbol, where, "("});
      for (const Token& t : old->second) all.push_back({t.kind, where, t.text});
      all.push_back({Token::Kind::symbol, where, ")"});
    }
    return all;
  }

  void member(JmlMember::Kind kind) {
    const Span keyword = all_[at_].where;
    for (const Keyword* k = nullptr; at_ + 1 < all_.size() &&
                                     (k = keyword_of(all_[at_ + 1].text)) != nullptr &&
                                     k->role == Role::modifier;)
      modifiers_.push_back(all_[++at_].text);
    std::size_t open = at_ + 1;
    while (open < all_.size() && !all_[open].is("(") && !all_[open].is("=") &&
           !all_[open].is(";") && !all_[open].is("{"))
      ++open;
    if (open < all_.size() && all_[open].opens()) return model_method(keyword, open);
    Said said = take_clause(Kind::ghost);
    if (said.words.empty() || said.words[0].is("import")) return;
    if (auto bracket = unbalanced(said.words)) return found_.wrong.push_back(*std::move(bracket));
    if (where_ == Where::in_body)
      found_.in_body.push_back(std::move(said));
    else
      found_.members.push_back({kind, said.where, take_modifiers(), std::move(said.words)});
  }

  /// Also a model class. The cases and modifiers before it are its own.
  void model_method(Span keyword, std::size_t end) {
    while (end < all_.size() && !all_[end].is(";") && !all_[end].is("{"))
      end = all_[end].opens() ? closing(all_, end) + 1 : end + 1;
    if (end < all_.size() && all_[end].is("{")) end = closing(all_, end);
    end_case();
    found_.members.push_back({JmlMember::Kind::model_method, keyword, std::exchange(modifiers_, {}),
                              part_of(all_, {at_ + 1, end + 1}), !found_.cases.empty()});
    found_.cases.clear();
    at_ = end + 1;
  }

  void groups(Role role) {
    const Tokens words = take_clause({}).words;
    Tokens location;
    std::size_t first = 0;
    if (role == Role::maps) {
      while (first < words.size() && !words[first].is("\\into")) location.push_back(words[first++]);
      ++first;
    }
    for (const Stretch one : split_at_top(words, {first, words.size()}, ","))
      if (!one.is_empty())
        found_.groups.push_back(
            {std::string(words[one.end - 1].text), location, found_.members.size()});
  }

  void region() {
    const auto name = [&](std::size_t ahead) {
      const std::size_t i = at_ + ahead;
      return i < all_.size() && all_[i].is_word() ? std::string(all_[i].text) : std::string();
    };
    const bool has_elements = sees(2, ",");
    found_.region = {all_[at_].where, name(1), has_elements ? name(3) : ""};
    at_ += has_elements ? 4 : 2;
  }

  /// "(E e)" or "(E)" at the beginning.
  bool take_exception(Said& said) {
    const Tokens& words = said.words;
    const std::size_t close = words.empty() || !words[0].is("(") ? words.size() : closing(words, 0);
    if (close >= words.size() || close < 2) {
      wrong(said.where, "signals begins with the exception: signals (E e) …;");
      return false;
    }
    const bool has_name = close >= 3 && words[close - 1].is_word() && words[close - 2].is_word();
    said.exception = written(words, 1, has_name ? close - 1 : close);
    if (has_name) said.variable = std::string(words[close - 1].text);
    said.words = part_of(words, {close + 1, words.size()});
    return true;
  }

  Where where_;
  Tokens all_{};
  std::size_t at_ = 0;
  OpenCase case_{};
  std::vector<OpenCase> around_{};  // at each open {|
  std::vector<std::string_view> modifiers_{};
  Specification found_{};
};

}  // namespace

void Specification::add(Specification more) {
  const auto append = [](auto& all, auto& others) {
    std::ranges::move(others, std::back_inserter(all));
  };
  append(cases, more.cases);
  append(of_type, more.of_type);
  append(members, more.members);
  append(modifiers, more.modifiers);
  append(not_checked, more.not_checked);
  append(wrong, more.wrong);
  if (more.region) region = more.region;
}

Specification read_specification(std::string_view text, const std::vector<Span>& annotations,
                                 Where where) {
  return SpecificationReader(text, annotations, where).read();
}

}  // namespace heapsum::jml
