// SPDX-License-Identifier: Apache-2.0
#include "clause_end.hpp"

#include <fmt/format.h>

#include "keywords.hpp"

namespace heapsum::jml {

namespace {

bool is_case_bracket(const Tokens& all, std::size_t i) {
  return i + 1 < all.size() &&
         ((all[i].is("{") && all[i + 1].is("|")) || (all[i].is("|") && all[i + 1].is("}")));
}

/// A keyword that an operator follows is a variable: "set.contains(x)".
bool begins_clause(const Tokens& all, std::size_t i) {
  if (i >= all.size() || is_case_bracket(all, i)) return true;
  const Keyword* keyword = keyword_of(all[i].text);
  if (keyword == nullptr) return false;
  if (i + 1 == all.size() || all[i + 1].kind != Token::Kind::symbol) return true;
  if (all[i + 1].is(";")) return all[i].is("unreachable") || all[i].is("halt");
  return is_case_bracket(all, i + 1) || all[i + 1].is("!") ||
         (keyword->role == Keyword::Role::clause && (all[i + 1].is("(") || all[i + 1].is("-")));
}

}  // namespace

std::size_t clause_end(const Tokens& all, std::size_t begin) {
  enum class Part : std::uint8_t { body, variables, range_or_body };
  Part part = Part::body;
  for (std::size_t i = begin + 1; i < all.size(); ++i) {
    const bool may_end = all[i - 1].kind != Token::Kind::symbol || all[i - 1].closes();
    if (is_case_bracket(all, i) || (all[i].begins_comment && may_end && begins_clause(all, i)))
      return i;
    if (all[i].opens()) {
      if (const std::size_t close = closing(all, i); close < all.size()) i = close;
    } else if ((is_quantifier(all[i]) || all[i].is("\\let")) &&
               (i + 1 == all.size() || !all[i + 1].is("("))) {
      part = Part::variables;
    } else if (all[i].is(";")) {
      if (part == Part::body || (part == Part::range_or_body && begins_clause(all, i + 1)))
        return i;
      part = part == Part::variables ? Part::range_or_body : Part::body;
    }
  }
  return all.size();
}

std::optional<Diagnostic> unbalanced(const Tokens& words) {
  std::vector<const Token*> open;
  for (const Token& t : words) {
    if (t.opens()) open.push_back(&t);
    if (!t.closes()) continue;
    const std::string_view mate = t.is(")") ? "(" : t.is("]") ? "[" : "{";
    if (open.empty() || !open.back()->is(mate))
      return Diagnostic{t.where, fmt::format("nothing opens this '{}'", t.text), {}};
    open.pop_back();
  }
  if (open.empty()) return {};
  return Diagnostic{
      open.back()->where, fmt::format("nothing closes this '{}'", open.back()->text), {}};
}

}  // namespace heapsum::jml
