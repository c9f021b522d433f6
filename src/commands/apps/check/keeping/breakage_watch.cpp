// SPDX-License-Identifier: Apache-2.0
#include "breakage_watch.hpp"

#include <algorithm>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/semantics/invariants.hpp>
#include <heapsum/syntax/implied.hpp>

namespace heapsum::check {

using report::Breakage;
using semantics::Config;
using semantics::Location;
using semantics::OutcomeKind;
using syntax::ExprId;

BreakageWatch::Roots BreakageWatch::operands_in(const Config& c, syntax::MethodId method) const {
  const syntax::Method& m = program_[method];
  Roots all;
  if (m.kind != syntax::Method::Kind::of_class)
    all.emplace_back("this", c.env[syntax::LocalSlot(0U)]);
  for (std::size_t i = 0; i < m.parameters.size(); ++i)
    all.emplace_back(places_.source().variable_name(m.parameters[i].name),
                     c.env[syntax::LocalSlot(i + 1)]);
  return all;
}

void BreakageWatch::begin_method(const Config& c, Roots roots) {
  at_entry_ = c;
  operands_ = std::move(roots);
  writes_.clear();
}

void BreakageWatch::begin_invariant(const guard::Terms& terms, const Config& c, const Roots& roots,
                                    Location subject) {
  is_in_invariant_ = true;
  subject_ = subject;
  if (at_entry_) found_.before = printer_.shown(terms, *at_entry_, operands_).lines;
  std::vector<std::string> arguments;
  for (const auto& [name, value] : operands_)
    if (std::string text = printer_.text_of(terms, at_entry_.value(), value); text != name)
      arguments.push_back(fmt::format("{} = {}", name, text));
  found_.arguments = fmt::format("{}", fmt::join(arguments, ", "));
  after_ = printer_.shown(terms, c, roots);
  if (const semantics::Thrown* x = semantics::thrown_before_invariant(program_, c.kont))
    found_.after_throw =
        fmt::format("{} at {}",
                    x->kind == OutcomeKind::exception
                        ? places_.source().class_name(c.heap[x->object.location()].of)
                        : fmt::format("a {}", word(x->kind)),
                    report::shown(places_[x->at]));
}

void BreakageWatch::see(const Config& c) {
  if (!is_in_invariant_) return note_write(c);
  tests_.see(c);
  if (const auto* eval = std::get_if<semantics::Eval>(&c.control);
      eval != nullptr && eval->expr == endless_at_)
    endless_on_ = tests_.node_at(c, eval->expr);
}

Breakage BreakageWatch::take(syntax::MethodId invariant) && {
  const FailingTest test = endless_at_
                               ? FailingTest{*endless_at_, endless_on_}
                               : tests_.failing().value_or(FailingTest{program_[invariant].body});
  found_.test = places_[test.at];
  if (test.result) found_.result = *test.result ? "is true" : "is false";
  if (const auto& error = tests_.error(); error && !endless_at_) {
    found_.how = Breakage::How::fails;
    if (!test.result)
      found_.result = error->kind == OutcomeKind::invariant
                          ? "fails"
                          : fmt::format("ends in a {}", word(error->kind));
  }
  if (syntax::implied_by(program_[invariant])) {
    found_.test = places_[program_[invariant].body];
    found_.test.text = syntax::meaning_of(program_, invariant);
    found_.result = "is broken";
  }
  if (endless_at_) found_.how = Breakage::How::never_ends;
  const Location node = after_.index.contains(test.node) ? test.node : subject_;
  mark(node);
  add_writes(node);
  found_.after = std::move(after_.lines);
  found_.picture = std::move(after_.picture);
  return std::move(found_);
}

void BreakageWatch::note_write(const Config& c) {
  const auto* given = std::get_if<semantics::Return>(&c.control);
  if (given == nullptr || c.kont.empty()) return;
  std::optional<Write> write;
  if (const auto* k = std::get_if<semantics::WriteOf>(&c.kont.top())) {
    const auto& e = std::get<syntax::WriteField>(program_[k->at].node);
    write = {k->at, e.of_class ? Location() : object_in(c.env[e.object]), object_in(given->value)};
  } else if (const auto* index = std::get_if<semantics::RightOf>(&c.kont.top())) {
    if (const auto* e = std::get_if<syntax::WriteElement>(&program_[index->at].node))
      write = {index->at, object_in(c.env[e->array]), object_in(given->value)};
  }
  if (write && !places_.is_internal(write->at)) writes_.push_back(*write);
}

void BreakageWatch::mark(Location node) {
  const auto at = after_.index.find(node);
  if (at == after_.index.end()) return;
  found_.node = printer_.name_of(node);
  after_.lines[at->second] += "  <- fails here";
  after_.picture.objects[at->second].name += " (fails here)";
}

void BreakageWatch::add_writes(Location node) {
  const auto is_of_node = [&](const Write& w) { return w.holder == node || w.value == node; };
  found_.are_writes_of_node = !node.is_null() && std::ranges::any_of(writes_, is_of_node);
  std::set<ExprId> listed;
  for (const Write& write : writes_)
    if ((!found_.are_writes_of_node || is_of_node(write)) && listed.insert(write.at).second)
      found_.writes.push_back(places_[write.at]);
}

}  // namespace heapsum::check
