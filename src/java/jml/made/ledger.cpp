// SPDX-License-Identifier: Apache-2.0
#include <algorithm>

#include <fmt/format.h>

#include "members.hpp"

namespace heapsum::jml {

namespace {

/// In one line.
std::string flat(std::string_view text) {
  std::string line;
  bool is_gap = false, begins = false;
  for (const char c : text) {
    const bool is_blank = c == ' ' || c == '\t' || c == '\r' || c == '\n';
    if (is_blank) {
      is_gap = !line.empty();
      begins = begins || c == '\n';
    } else if (begins && is_gap && (c == '@' || c == '/')) {  // the edge of a comment goes on
      continue;
    } else {
      line += is_gap ? std::string(" ") + c : std::string(1, c);
      is_gap = begins = false;
    }
  }
  return line;
}

}  // namespace

std::uint32_t Ledger::add(Span where, std::string text) {
  clauses_.push_back({source().place(where.begin), flat(text), where, source().name()});
  return first_ + static_cast<std::uint32_t>(clauses_.size()) - 1;
}

std::uint32_t Ledger::line(Span where) {
  return is_specification() ? add(where, std::string(source().line_at(where.begin)))
                            : source().place(where.begin).line;
}

void Ledger::wrong(const std::vector<Diagnostic>& all) {
  for (const Diagnostic& d : all) wrong_ += render(d, source());
}

void Ledger::not_checked(const Skipped& what, const Owner& owner) {
  const Place at = source().place(what.where.begin);
  const std::string location = fmt::format("{}:{}:{}", source().name(), at.line, at.column);
  NotChecked made{owner.type != nullptr ? owner.type->name : "", "",
                  fmt::format("{}: not checked: {}", location, what.what), what.lost, location};
  if (const MethodOutline* m = owner.method) {
    made.method = m->name;
    made.first_line = source().place(m->where.begin).line;
    made.last_line = std::max(made.first_line, source().place(m->end).line);
    of_method_[m].push_back(made);
    // A stub assumes what its method promises.
    if (m->is_abstract) made.lost = Lost::assumption;
  }
  not_checked_[file_].push_back(std::move(made));
}

void Ledger::report(const Specification& s, const Owner& owner) {
  wrong(s.wrong);
  for (const Skipped& one : s.not_checked) not_checked(one, owner);
}

void Ledger::ghost_gets(std::string_view name, const Tokens& value) {
  const bool is_new = value[0].is("new") || (value.size() == 1 && value[0].is("null"));
  if (!is_new) aliasing_ghosts_.emplace(name);
}

void Ledger::report_ghost_writes() {
  for (const auto& [ghost, owner] : ghost_writes_) {
    turn_to(owner.type->file);
    if (aliasing_ghosts_.contains(std::string(ghost.text)))
      not_checked(
          {ghost.where,
           fmt::format("that this set changes no object of the program through '{}'", ghost.text),
           Lost::assumption},
          owner);
  }
}

void Ledger::inherit(const MethodOutline& from, const Owner& heir) {
  const auto gaps = of_method_.find(&from);
  if (gaps == of_method_.end()) return;
  for (const NotChecked& n : gaps->second)
    not_checked_[file_].push_back({heir.type->name, heir.method->name, n.what, n.lost, n.location});
}

}  // namespace heapsum::jml
