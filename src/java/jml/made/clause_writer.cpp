// SPDX-License-Identifier: Apache-2.0
#include "clause_writer.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

namespace heapsum::jml {

namespace {

Lost lost_without(ClauseKind kind) {
  switch (kind) {
    case ClauseKind::ensures:
    case ClauseKind::signals:
    case ClauseKind::signals_only:
    case ClauseKind::assignable:
    case ClauseKind::constraint:
    case ClauseKind::initially:
    case ClauseKind::represents: return Lost::promise;
    case ClauseKind::assert_that:
    case ClauseKind::unreachable:
    case ClauseKind::loop_invariant:
    case ClauseKind::decreases:
    case ClauseKind::loop_writes: return Lost::check;
    case ClauseKind::requires_that:
    case ClauseKind::invariant:
    case ClauseKind::assume:
    case ClauseKind::set:
    case ClauseKind::ghost: break;
  }
  return Lost::assumption;
}

bool binds_pattern(const Tree& t) {
  return (t.kind == Tree::Kind::instance_of && !t.variables.empty()) ||
         std::ranges::any_of(t.parts, binds_pattern);
}

/// A constructor has no object at entry, so such a clause is static and gets the object later.
bool is_about_new_object(const Said& s, const Shape& shape) {
  return s.kind == ClauseKind::ensures && shape.method->is_constructor() &&
         std::ranges::any_of(s.words, [](const Token& t) {
           return t.is("\\old") || t.is("\\pre") || t.is("\\not_modified");
         });
}

}  // namespace

std::string head_of(const Shape& shape) {
  const MethodOutline* m = shape.method;
  std::string head = shape.is_static                                   ? "public static "
                     : shape.type.kind == TypeOutline::Kind::interface ? "public default "
                                                                       : "public ";
  if (m == nullptr) return head;
  std::string variables = m->type_parameters;
  if (shape.is_static && m->is_constructor() && !shape.type.type_parameters.empty()) {
    const std::string& of_type = shape.type.type_parameters;
    variables = variables.empty()
                    ? of_type
                    : of_type.substr(0, of_type.size() - 1) + "," + variables.substr(1);
  }
  return head + variables + " ";
}

std::string ClauseWriter::name(const std::string& prefix) {
  return fmt::format("{}${}", prefix, count_++);
}

std::string ClauseWriter::text(const Said& s, Stretch part) const {
  std::string words = std::string(word_of(s.kind)) + " ";
  if (s.kind == ClauseKind::signals)
    words += fmt::format("({}{}{}) ", s.exception, s.variable.empty() ? "" : " ", s.variable);
  if (part.is_empty()) return s.kind == ClauseKind::signals ? words + "true" : words;
  return words + std::string(ledger_.source().text_of(
                     {s.words[part.begin].where.begin, s.words[part.end - 1].where.end}));
}

std::uint32_t ClauseWriter::line(const Said& s, Stretch part) {
  if (part.is_empty()) return ledger_.add(s.where, text(s, part));
  return ledger_.add({part.begin == 0 ? s.where.begin : s.words[part.begin].where.begin,
                      s.words[part.end - 1].where.end},
                     text(s, part));
}

std::vector<const Tree*> ClauseWriter::conjuncts(const Tree& tree) {
  std::vector<const Tree*> all;
  const Tree* rest = &tree;
  if (!binds_pattern(tree))
    for (; rest->is("&&"); rest = rest->parts.data()) all.push_back(&rest->parts[1]);
  all.push_back(rest);
  std::ranges::reverse(all);
  return all;
}

void ClauseWriter::left_out(const Said& s, Skipped what, const Context& context) {
  what.lost = lost_without(s.kind);
  // The heading of a model method is not a method that runs.
  const bool is_of_type = s.kind == ClauseKind::represents;
  ledger_.not_checked(what, {&context.type, is_of_type ? nullptr : context.method});
}

std::optional<Tree> ClauseWriter::parsed(const Said& s, const Tokens& words,
                                         const Context& context) {
  if (auto outside = unsupported_in(words)) {
    left_out(s, *std::move(outside), context);
    return {};
  }
  Parsed found = parse_expression(words);
  if (words.empty()) found.why_not.where = s.where;
  if (!found.tree && s.has_semicolon) ledger_.wrong({found.why_not});
  if (!found.tree && !s.has_semicolon)  // it may be prose
    left_out(s, {s.where, fmt::format("{}: {}", word_of(s.kind), found.why_not.message)}, context);
  return std::move(found.tree);
}

std::optional<Translated> ClauseWriter::java(const Said& s, const Tokens& words, const Tree& tree,
                                             const Context& context, Placed placed) {
  Translated t = translated(words, tree, context, placed);
  ledger_.wrong(t.wrong);
  if (!t.not_checked.empty()) left_out(s, t.not_checked[0], context);
  if (!t.is_whole()) return {};
  return t;
}

std::optional<Translated> ClauseWriter::java(const Said& s, const Tokens& words,
                                             const Context& context) {
  const std::optional<Tree> tree = parsed(s, words, context);
  return tree ? java(s, words, *tree, context, Placed::inline_code) : std::nullopt;
}

std::vector<ClauseMethod> ClauseWriter::methods(const Said& s, const Shape& shape, Made& into,
                                                const std::string& shown) {
  Context context{types_, shape.type, shape.method, s.kind};
  if (!s.variable.empty()) context.locals[s.variable] = {s.exception};
  if (is_about_new_object(s, shape)) context.self = kResult;
  std::vector<ClauseMethod> all;
  const auto add = [&](const Translated& t, Stretch part) {
    const ClauseMethod& made = all.emplace_back(ClauseMethod{
        name(shape.prefix), shown.empty() ? line(s, part) : ledger_.add(s.where, shown),
        !t.old.empty() || !context.self.empty(), s.exception, t.asks_fresh, s.is_private,
        shape.is_static});
    into.push_back({method_text(s, shape, t, made), made.line});
  };
  if (s.words.empty()) {
    add({{"true"}}, {});
  } else if (const std::optional<Tree> tree = parsed(s, s.words, context)) {
    for (const Tree* part : conjuncts(*tree))
      if (const auto t = java(s, s.words, *part, context, Placed::in_lambda)) add(*t, part->words);
  }
  return all;
}

Text ClauseWriter::method_text(const Said& s, const Shape& shape, const Translated& t,
                               const ClauseMethod& made) {
  const MethodOutline* m = shape.method;
  const bool is_of_new = is_about_new_object(s, shape);
  const std::string head = head_of({shape.type, m, {}, shape.is_static || is_of_new});
  // What the clause is about beside the arguments.
  std::string type = "void", variable;
  if (s.kind == ClauseKind::signals) {
    type = s.exception;
    variable = s.variable.empty() ? "thrown$" : s.variable;
  } else if (s.kind == ClauseKind::ensures && m->result != "void" &&
             (is_of_new || !m->is_constructor())) {
    type = is_of_new ? shape.type.simple + arguments_of(shape.type.type_parameters) : m->result;
    variable = kResult;
  }
  std::string parameters = m == nullptr ? "" : m->parameter_list();
  const Text body = joined("{ ", t.prologue, "return (", t.value.text, "); }");
  if (made.at_entry) {
    Text olds;
    for (const Text& old : t.old) olds.add(joined(old, " "));
    return joined(fmt::format("{}{} {}({}) throws Throwable {{ ", head, after_type(type), made.name,
                              parameters),
                  olds, "return (" + variable + ") -> ", body, "; }");
  }
  if (!variable.empty()) {
    if (const std::size_t dots = parameters.find("..."); dots != std::string::npos)
      parameters.replace(dots, 3, "[]");
    parameters += fmt::format("{}{} {}", parameters.empty() ? "" : ", ", type, variable);
  }
  return joined(fmt::format("{}boolean {}({}) throws Throwable ", head, made.name, parameters),
                body);
}

}  // namespace heapsum::jml
