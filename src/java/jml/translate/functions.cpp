// SPDX-License-Identifier: Apache-2.0
// The words that begin with a backslash, but for quantifiers.
#include <algorithm>
#include <array>
#include <utility>

#include <fmt/format.h>

#include <heapsum/base/spelling.hpp>

#include "translator.hpp"

namespace heapsum::jml {

namespace {

constexpr auto kSupported = std::to_array<std::string_view>(
    {"\\result",          "\\old",          "\\pre",     "\\forall",   "\\exists",
     "\\num_of",          "\\sum",          "\\product", "\\max",      "\\min",
     "\\reach",           "\\typeof",       "\\type",    "\\elemtype", "\\erasure",
     "\\nonnullelements", "\\not_modified", "\\fresh",   "\\bigint",   "\\java_math",
     "\\bigint_math",     "\\count",        "\\index",   "\\lbl",      "\\lblpos",
     "\\lblneg"});

}  // namespace

std::optional<Skipped> unsupported_in(const Tokens& words) {
  for (std::size_t i = 0; i < words.size(); ++i) {
    const Token& t = words[i];
    const auto precedes = [&](std::string_view what) {
      return i + 1 < words.size() && words[i + 1].is(what);
    };
    if (t.is("(") && precedes("*")) return Skipped{t.where, "an informal description"};
    if (t.is("switch") || t.is("..") || (t.is("->") && precedes("{")) ||
        (t.is("seq") && precedes(".")) || ((t.is("\\max") || t.is("\\min")) && precedes("(")))
      return Skipped{t.where, std::string(t.text)};
    if (t.kind != Token::Kind::backslash || is_one_of(t.text, kSupported)) continue;
    const std::string_view near = nearest(t.text, {kSupported.begin(), kSupported.end()});
    const bool is_misspelt = !near.empty() && t.text.size() > 5;
    return Skipped{t.where, is_misspelt ? fmt::format("{}; did you mean '{}'?", t.text, near)
                                        : std::string(t.text)};
  }
  return {};
}

Java Translator::function(const Tree& t) {
  const Token& word = t.token;
  if (word.is("\\result")) return result(word);
  if (word.is("\\count") || word.is("\\index")) {
    if (context_.counter.empty())
      return not_checked(word.where, "\\count outside of a loop with a specification");
    return variable({Token::Kind::word, word.where, context_.counter}, "int");
  }
  if (word.is("\\type")) {
    const std::string type = written(words_, t.type.begin, t.type.end);
    if (type.contains('<')) return not_checked(word.where, "\\type of a generic type");
    return {joined(copied(t.type), ".class")};
  }
  if (t.parts.empty())
    return wrong(word.where, fmt::format("{} needs an argument in parentheses", word.text));
  if (word.is("\\reach")) return reach(t);
  if (word.is("\\fresh") || word.is("\\not_modified")) return of_each_argument(t);
  if (t.parts.size() > 1) return not_checked(word.where, fmt::format("{} at a label", word.text));
  if (word.is("\\old") || word.is("\\pre")) return old(word, t.parts[0]);
  if (word.is("\\java_math") || word.is("\\bigint_math")) {
    const Math outside = std::exchange(math_, word.is("\\java_math") ? Math::java : Math::bigint);
    Java inner = value(t.parts[0]);
    math_ = outside;
    return inner;
  }
  Java of = value(t.parts[0]);
  if (word.is("\\typeof")) return {joined(of.text, ".getClass()")};
  if (word.is("\\elemtype")) return {joined(of.text, ".getComponentType()")};
  if (word.is("\\erasure")) return of;
  return {joined("heapsum.Jml.hasNoNull(", of.text, ")"), "boolean"};
}

/// \fresh and \not_modified.
Java Translator::of_each_argument(const Tree& t) {
  const bool is_fresh = t.token.is("\\fresh");
  if (is_fresh && (context_.in_body || context_.of == ClauseKind::constraint))
    return not_checked(t.token.where, "\\fresh outside of a postcondition");
  const bool is_after = context_.of == ClauseKind::ensures || context_.of == ClauseKind::signals;
  if (is_fresh && (!is_after || time_ != Time::now))
    return wrong(t.token.where, "\\fresh is allowed only in ensures and signals, outside of \\old");
  done_.asks_fresh = done_.asks_fresh || is_fresh;
  Text all;
  for (const Tree& one : t.parts) {
    all.add(all.parts().empty() ? "(" : " && ");
    const Java now = value(one);
    all.add(is_fresh ? joined("heapsum.Jml.isFresh(", now.text, ")")
                     : compared("==", now, old(t.token, one)).text);
  }
  return {joined(all, ")"), "boolean"};
}

Java Translator::result(const Token& t) {
  if (time_ != Time::now) return wrong(t.where, "\\result has no value at entry");
  if (context_.of != ClauseKind::ensures)
    return wrong(t.where, "\\result is allowed only in ensures");
  const std::string& type = context_.method->result;
  if (type.empty() || type == "void")
    return wrong(t.where, "\\result is used in a method that returns nothing");
  return variable({Token::Kind::word, t.where, kResult}, type);
}

Java Translator::old(const Token& keyword, const Tree& of) {
  const bool has_entry = context_.in_body || context_.of == ClauseKind::ensures ||
                         context_.of == ClauseKind::signals ||
                         context_.of == ClauseKind::constraint;
  if (!has_entry)
    return wrong(
        keyword.where,
        fmt::format("{} is allowed only in postconditions and method bodies", keyword.text));
  if (time_ != Time::now) return value(of);
  const bool is_operation = of.is("+") || of.is("-") || of.is("*") || of.is("/");
  if (!is_late(of) && !is_operation) return remembered(of, "");
  time_ = Time::inward;
  Java made = value(of);
  time_ = Time::now;
  return made;
}

/// It mentions a variable that has no value at entry.
bool Translator::is_late(const Tree& t) const {
  if (t.kind == Tree::Kind::function && (t.token.is("\\count") || t.token.is("\\index")))
    return true;
  if (t.kind == Tree::Kind::name) {
    const std::string name(t.token.text);
    return std::ranges::count(bound_, name, &BoundVariable::name) > 0 ||
           (context_.locals.contains(name) && parameter(name) == nullptr);
  }
  return std::ranges::any_of(t.parts, [&](const Tree& part) { return is_late(part); });
}

/// Inside an \old, an element at a late index is that of a copy of the array.
Java Translator::inward(const Tree& t) {
  if (!is_late(t)) return remembered(t, "");
  if (t.kind == Tree::Kind::index) {
    const Tree& array = t.parts[0].ungrouped();
    if (!is_late(array)) return element(remembered(array, "heapsum.Jml.Snapshot.of"), t.parts[1]);
    if (array.kind == Tree::Kind::index && !is_late(array.parts[0]))
      return element(element(remembered(array.parts[0], "heapsum.Jml.copy"), array.parts[1]),
                     t.parts[1]);
  }
  if (t.kind == Tree::Kind::select && t.token.is("length")) {
    const Java array = value(t.parts[0]);
    if (array.type.ends_with("]")) return typed(joined(array.text, ".length"), "int");
  }
  return not_checked(t.token.where,
                     "\\old of a field or call that depends on a bound or local variable");
}

/// Computes a value at entry. If that throws, the exception is thrown where the value is used.
Java Translator::remembered(const Tree& t, const char* copy) {
  const Time outside = std::exchange(time_, Time::entry);
  std::vector<Lambda> around = std::exchange(lambdas_, {});
  const bool is_of_this = t.kind == Tree::Kind::select && t.parts[0].token.is("this") &&
                          t.parts[0].kind == Tree::Kind::name;
  Java made;
  Text at_entry;
  bool cannot_throw = *copy == '\0' && (t.kind == Tree::Kind::name || is_of_this);
  if (cannot_throw) {
    const Variable* f = context_.types.visible_field(context_.type, t.token.text).field;
    cannot_throw = f == nullptr || f->kind != Variable::Kind::model;
  }
  if (cannot_throw) {
    made = value(t);
    at_entry = made.text;
  } else {
    at_entry = joined("heapsum.Jml.old(",
                      lambda("()",
                             [&] {
                               made = value(t);
                               return joined(copy, "(", made.text, ")");
                             }),
                      ")");
  }
  lambdas_ = std::move(around);
  time_ = outside;
  const std::string name = fmt::format("old${}{}", done_.old.size(), context_.suffix);
  done_.old.push_back(joined("final var " + name + " = ", at_entry, ";"));
  made.text = cannot_throw ? name : name + ".get()";
  if (made.plain && made.bits > 0)
    made.plain = joined("((int) ", made.text, made.is_big() ? ".low)" : ")");
  else
    made.plain.reset();
  return made;
}

/// \reach(e, f, g) and \reach(e, T, f, g): the objects that the fields lead to, e included.
Java Translator::reach(const Tree& t) {
  const auto is_type = [](const Tree& part) {
    return part.token.text[0] >= 'A' && part.token.text[0] <= 'Z';
  };
  const std::size_t first = t.parts.size() > 1 && is_type(t.parts[1]) ? 2 : 1;
  if (t.parts.size() <= first)
    return not_checked(t.token.where, "\\reach without the fields to follow: \\reach(e, f, …)");
  done_.may_throw = true;
  const std::string node = fmt::format("node${}", ++names_);
  Text text =
      joined("heapsum.Jml.reach(", value(t.parts[0]).text, ", " + node + " -> new Object[] {");
  for (std::size_t i = first; i < t.parts.size(); ++i)
    text.add(joined(i > first ? ", " : "", node + ".", verbatim(t.parts[i].words)));
  return {joined(text, "})")};
}

}  // namespace heapsum::jml
