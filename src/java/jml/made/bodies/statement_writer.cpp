// SPDX-License-Identifier: Apache-2.0
#include "statement_writer.hpp"

#include <algorithm>
#include <iterator>

#include <fmt/format.h>

namespace heapsum::jml {

Text StatementWriter::block(const Translated& t, const Text& statement, std::uint32_t line) {
  for (const Text& old : t.old) olds_.push_back({old, line});
  old_parameters_.insert(t.at_entry.begin(), t.at_entry.end());
  context_.suffix = writer_.name("");
  Text text = "{ ";
  for (const std::string& name : t.captured) text.add(fmt::format("final var {0}$ = {0}; ", name));
  return joined(text, unhandled(statement), " }");
}

Made StatementWriter::at_entry(std::uint32_t line) {
  Made all;
  for (const std::string& name : old_parameters_)
    all.push_back({fmt::format("final var {0}$pre = {0};", name), line});
  std::ranges::move(olds_, std::back_inserter(all));
  return all;
}

void StatementWriter::add(const Said& s, Made& into) {
  context_.of = s.kind;
  if (s.kind == ClauseKind::unreachable)
    into.push_back({"assert false;", writer_.line(s, {})});
  else if (s.kind == ClauseKind::ghost)
    declaration(s, into);
  else if (s.kind == ClauseKind::set)
    set(s, into);
  else
    condition(s, into);
}

void StatementWriter::condition(const Said& s, Made& into) {
  const std::optional<Tree> tree = writer_.parsed(s, s.words, context_);
  if (!tree) return;
  for (const Tree* part : ClauseWriter::conjuncts(*tree)) {
    auto t = writer_.java(s, s.words, *part, context_, Placed::inline_code);
    if (t && t->may_throw) t = writer_.java(s, s.words, *part, context_, Placed::in_lambda);
    if (!t) continue;
    const Text holds = t->may_throw ? joined("heapsum.Jml.holds(() -> { ", t->prologue, "return ",
                                             t->value.text, "; })")
                                    : t->value.text;
    const std::uint32_t line = writer_.line(s, part->words);
    into.push_back({block(*t,
                          s.kind == ClauseKind::assume ? joined("heapsum.Jml.assume(", holds, ");")
                                                       : assertion(holds),
                          line),
                    line});
  }
}

void StatementWriter::add_with_value(const Said& s, const std::string& before,
                                     const std::string& after, std::uint32_t line, Made& into) {
  context_.of = s.kind;
  if (const auto t = writer_.java(s, s.words, context_))
    into.push_back({block(*t, joined(before, primitive(t->value).text, after), line), line});
}

void StatementWriter::declaration(const Said& s, Made& into) {
  for (const Variable& v : declarators(s.words, {0, s.words.size()})) {
    const std::string type = java_type(v.type);
    if (type.empty()) continue;  // each use of it is not checked
    into.push_back({fmt::format("{} {} = {};", type, v.name + context_.types.ghost_suffix(v.name),
                                initial_value(type)),
                    writer_.line(s, {0, s.words.size()})});
    if (!v.initial.empty())
      assignment(s, {{Token::Kind::word, v.where, v.spelling}}, v.initial, into);
  }
}

std::optional<Translated> StatementWriter::ghost_target(const Said& s, const Tokens& words) {
  const std::optional<Tree> tree = writer_.parsed(s, words, context_);
  if (!tree) return {};
  auto t = writer_.java(s, words, *tree, context_, Placed::inline_code);
  if (!t) return {};
  const Tree& whole = tree->ungrouped();
  const Tree* variable = &whole;
  if (whole.kind == Tree::Kind::index) variable = &whole.parts[0].ungrouped();
  if (whole.kind == Tree::Kind::call && whole.parts[0].kind == Tree::Kind::select)
    variable = &whole.parts[0].parts[0].ungrouped();
  const Owner owner{&context_.type, context_.method};
  const bool is_variable =
      variable->kind == Tree::Kind::name || variable->kind == Tree::Kind::select;
  if (!is_variable || !t->ghosts.contains(variable->token.where.begin)) {
    ledger_.not_checked({s.where,
                         fmt::format("set of '{}', which is not known to be ghost state",
                                     written(words, 0, words.size())),
                         Lost::assumption},
                        owner);
    return {};
  }
  if (variable != &whole) ledger_.writes_through(variable->token, owner);
  return t;
}

void StatementWriter::assignment(const Said& s, const Tokens& left, const Tokens& right,
                                 Made& into) {
  const auto target = ghost_target(s, left);
  const auto t = target ? writer_.java(s, right, context_) : std::nullopt;
  if (!target || !t) return;
  ledger_.ghost_gets(left.back().text, right);
  const std::uint32_t line = writer_.line(s, {0, s.words.size()});
  into.push_back(
      {block(*t, joined(target->value.text, " = ", stored(t->value, target->value.type), ";"),
             line),
       line});
}

/// "x op= e" and "x++" are "x = x op (e)", so that they do not wrap either.
void StatementWriter::set(const Said& s, Made& into) {
  const Tokens& words = s.words;
  const auto op = std::ranges::find_if(words, [](const Token& t) {
    return t.is("=") || t.is("++") || t.is("--") ||
           (t.text.size() == 2 && t.text[1] == '=' && t.text.find_first_of("+-*/%&|^") == 0);
  });
  const auto at = static_cast<std::size_t>(op - words.begin());
  if (op == words.end()) {
    if (ghost_target(s, words))
      add_with_value(s, "", ";", writer_.line(s, {0, words.size()}), into);
    return;
  }
  const Tokens left = at == 0 ? part_of(words, {1, words.size()}) : part_of(words, {0, at});
  Tokens right = part_of(words, {at + 1, words.size()});
  if (op->is("++") || op->is("--")) right = {{Token::Kind::number, op->where, "1"}};
  if (!op->is("=")) {
    right.insert(right.begin(), {{Token::Kind::symbol, op->where, op->text.substr(0, 1)},
                                 {Token::Kind::symbol, op->where, "("}});
    right.insert(right.begin(), left.begin(), left.end());
    right.push_back({Token::Kind::symbol, op->where, ")"});
  }
  assignment(s, left, right, into);
}

}  // namespace heapsum::jml
