// SPDX-License-Identifier: Apache-2.0
// A quantifier becomes a loop over the integers between two bounds that its range gives, or over the objects of a \reach.
#include <algorithm>
#include <cstdlib>
#include <utility>

#include <fmt/format.h>

#include "translator.hpp"

namespace heapsum::jml {

/// The conjuncts of a range that no loop bound has replaced yet, and the body.
struct QuantifiedRange {
  std::vector<const Tree*> guards{};
  const Tree* body = nullptr;  // null: true
};

namespace {

/// The first or last value of a variable: `base` + `offset`.
struct Limit {
  const Tree* base;
  long offset;
};
enum class Side : std::uint8_t { lower, upper };

void add_conjuncts(const Tree& t, std::vector<const Tree*>& into) {
  const Tree& inner = t.ungrouped();
  if (!inner.is("&&") && !inner.is("&")) return into.push_back(&inner);
  for (const Tree& part : inner.parts) add_conjuncts(part, into);
}

QuantifiedRange range_of(const Tree& t) {
  QuantifiedRange range{{}, &t.parts.back()};
  if (t.parts.size() == 2) add_conjuncts(t.parts[0], range.guards);
  if (t.token.is("\\exists") || t.token.is("\\num_of")) {
    add_conjuncts(*std::exchange(range.body, nullptr), range.guards);
  } else if (t.token.is("\\forall")) {
    for (; range.body->ungrouped().is("==>"); range.body = &range.body->ungrouped().parts[1])
      add_conjuncts(range.body->ungrouped().parts[0], range.guards);
  }
  return range;
}

bool is_named(const Tree& t, std::string_view variable) {
  return t.kind == Tree::Kind::name && t.token.is(variable);
}

/// It mentions this variable of the quantifier or a later one.
bool depends_on(const Tree& t, const Tree& quantifier, std::size_t first) {
  for (std::size_t i = first; i < quantifier.variables.size(); ++i)
    if (t.mentions(quantifier.variables[i])) return true;
  return false;
}

std::optional<Limit> limit_in(const Tree& guard, std::string_view variable, Side side) {
  if (!guard.is("<") && !guard.is("<=") && !guard.is(">") && !guard.is(">=")) return {};
  const std::size_t own = (side == Side::upper) == guard.op.starts_with('<') ? 0 : 1;
  if (!is_named(guard.parts[own].ungrouped(), variable)) return {};
  const long step = side == Side::upper ? -1 : 1;
  return Limit{&guard.parts[1 - own].ungrouped(), guard.op.size() == 1 ? step : 0};
}

/// In "i < j && j < n", n limits i too. A guard that gives the limit directly is taken out.
std::optional<Limit> take_limit(const Tree& t, std::size_t variable, Side side,
                                std::vector<const Tree*>& guards) {
  std::vector<std::pair<std::string_view, long>> reached{{t.variables[variable], 0}};
  for (std::size_t i = 0; i < reached.size(); ++i)
    for (auto guard = guards.begin(); guard != guards.end(); ++guard) {
      auto limit = limit_in(**guard, reached[i].first, side);
      if (!limit) continue;
      limit->offset += reached[i].second;
      if (!depends_on(*limit->base, t, variable)) {
        if (i == 0) guards.erase(guard);
        return limit;
      }
      if (limit->base->kind == Tree::Kind::name && reached.size() <= guards.size())
        reached.emplace_back(limit->base->token.text, limit->offset);
    }
  return {};
}

/// Moves a small constant into the offset, so that "n - 1" stays an int.
Limit with_constant(Limit limit) {
  constexpr std::size_t kMostDigits = 4;
  const Tree& base = *limit.base;
  if (!base.is("+") && !base.is("-")) return limit;
  const std::string digits(base.parts[1].token.text);
  if (base.parts[1].kind != Tree::Kind::literal || digits.size() > kMostDigits ||
      digits[0] == '0' || digits.find_first_not_of("0123456789") != std::string::npos)
    return limit;
  return {&base.parts[0].ungrouped(),
          limit.offset + (base.is("+") ? 1 : -1) * std::strtol(digits.c_str(), nullptr, 10)};
}

/// Takes "\reach(…).has(x)" out of the guards, and returns the \reach.
const Tree* take_reach(const Tree& t, std::size_t variable, std::vector<const Tree*>& guards) {
  const auto at = std::ranges::find_if(guards, [&](const Tree* g) {
    if (g->kind != Tree::Kind::call || g->parts.size() != 2) return false;
    const Tree& method = g->parts[0];
    return method.kind == Tree::Kind::select &&
           (method.token.is("has") || method.token.is("contains")) &&
           method.parts[0].kind == Tree::Kind::function && method.parts[0].token.is("\\reach") &&
           is_named(g->parts[1], t.variables[variable]) && !depends_on(method, t, variable);
  });
  if (at == guards.end()) return nullptr;
  const Tree* objects = (*at)->parts[0].parts.data();
  guards.erase(at);
  return objects;
}

bool is_integer_type(std::string_view type) {
  return type == "int" || type == "long" || type == "\\bigint";
}

/// The method of Jml.Range or Jml.Reach, and the type of its result.
Java folded(std::string_view word, const Java& body) {
  constexpr unsigned kOfInt = 32, kOfLong = 64;
  if (word == "\\forall") return {"forAll", "boolean"};
  if (word == "\\exists") return {"exists", "boolean"};
  if (word == "\\max" || word == "\\min") {
    const bool is_int = body.bits > 0 && body.type != "long" && body.bits <= kOfInt;
    return typed(fmt::format("{}{}", word.substr(1), is_int ? "Int" : ""), is_int ? "int" : "long");
  }
  if (word == "\\product") return {"product", "long", kOfLong};
  // No sum of 2^32 ints overflows a long.
  if (body.bits > 0 && body.bits <= kOfInt) return {"sum", "long", body.bits + kOfInt};
  return body.bits > 0 ? Java{"checkedSum", "long", kOfLong} : Java{"checkedSum"};
}

}  // namespace

Java Translator::quantified(const Tree& t) {
  QuantifiedRange range = range_of(t);
  // Leading guards such as "a != null" protect the bounds, so they are evaluated first.
  std::vector<const Tree*> before;
  const bool is_logical = t.token.is("\\forall") || t.token.is("\\exists");
  while (is_logical && !range.guards.empty() && !depends_on(*range.guards[0], t, 0)) {
    before.push_back(range.guards[0]);
    range.guards.erase(range.guards.begin());
  }
  const Text guard = conjunction(before);
  const std::size_t outside = bound_.size();
  Java made = over(t, range, 0);
  bound_.resize(outside);
  if (!before.empty())
    made.text = t.token.is("\\forall") ? joined("(!", guard, " || ", made.text, ")")
                                       : joined("(", guard, " && ", made.text, ")");
  return math_ == Math::java && made.plain ? Java{*made.plain} : made;
}

Java Translator::over(const Tree& t, QuantifiedRange& range, std::size_t variable) {
  if (variable == t.variables.size()) return guarded_body(t, range);
  const std::string type = written(words_, t.type.begin, t.type.end);
  const std::string_view name = t.variables[variable];
  const bool is_integer = is_integer_type(type);
  const bool is_fold = t.token.is("\\max") || t.token.is("\\min") || t.token.is("\\product");
  const Tree* objects = is_integer || is_fold ? nullptr : take_reach(t, variable, range.guards);
  if (!is_integer && objects == nullptr)
    return not_checked(t.token.where,
                       fmt::format("{}: {} of type {} is neither an integer nor in a \\reach",
                                   t.token.text, name, type));
  const Text domain = is_integer ? integers(t, range, variable) : value(*objects).text;
  const std::string java = fmt::format("{}${}", name, ++names_);
  bound_.push_back({name, java, is_integer ? "int" : type});
  Java body;
  const Text each = lambda(is_integer ? "(int " + java + ")" : java, [&] {
    body = over(t, range, variable + 1);
    return primitive(body).text;
  });
  if (body.is_floating() && (is_fold || !is_integer))
    return not_checked(t.token.where, fmt::format("{} of floating-point values", t.token.text));
  Java made = folded(t.token.text, body);
  if (t.token.is("\\num_of") && !body.plain) made = {"sum", "long", 34};
  made.text = joined(domain, ".", made.text, "(", each, ")");
  const bool is_int = body.bits > 0 && (body.plain || body.type == "int" || body.bits <= 32);
  if (is_int && made.type == "long") made.plain = joined("((int) ", made.text, ")");
  return made;
}

Text Translator::integers(const Tree& t, QuantifiedRange& range, std::size_t variable) {
  const bool is_int = words_[t.type.begin].is("int");
  Text text = is_int ? "heapsum.Jml.range(" : "heapsum.Jml.wideRange(";
  for (const Side side : {Side::lower, Side::upper}) {
    auto limit = take_limit(t, variable, side, range.guards);
    if (!limit)
      return not_checked(t.token.where, fmt::format("{}: nothing bounds {} on both sides",
                                                    t.token.text, t.variables[variable]))
          .text;
    if (math_ == Math::bigint) limit = with_constant(*limit);
    text.add(joined(primitive(value(*limit->base)).text,
                    fmt::format(", {}{}", limit->offset, side == Side::lower ? ", " : ")")));
  }
  return text;
}

Text Translator::conjunction(const std::vector<const Tree*>& all) {
  Text text;
  for (const Tree* one : all)
    text.add(joined(text.parts().empty() ? "(" : " && ", value(*one).text));
  return all.empty() ? Text("true") : joined(text, ")");
}

Java Translator::guarded_body(const Tree& t, const QuantifiedRange& range) {
  const Text guard = conjunction(range.guards);
  const Token& word = t.token;
  if (word.is("\\exists")) return {guard, "boolean"};
  if (word.is("\\num_of")) return {joined("(", guard, " ? 1 : 0)"), "int", 2};
  Java body = value(*range.body);
  if (range.guards.empty()) return body;
  if (word.is("\\forall")) return {joined("(!", guard, " || ", body.text, ")"), "boolean"};
  if (word.is("\\sum") || word.is("\\product")) {
    const char* neutral = word.is("\\sum") ? "0" : "1";
    return conditional(guard, body, literal_number(neutral, neutral));
  }
  const bool is_int = body.bits > 0 && body.bits <= 32 && body.type != "long";
  const std::string of = is_int ? "Integer" : "Long";
  return body.is_floating()
             ? body
             : conditional(guard, body,
                           typed(of + (word.is("\\max") ? ".MIN_VALUE" : ".MAX_VALUE"), of));
}

}  // namespace heapsum::jml
