// SPDX-License-Identifier: Apache-2.0
// What contracts become: members of the classes that they are about, and statements in their methods.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include <heapsum/jml/weave.hpp>

#include "resolve/types.hpp"
#include "translate/text.hpp"

namespace heapsum::jml {

/// A line of Java, and the number that it has in class files.
struct MadeLine {
  Text text;
  std::uint32_t number;
};
using Made = std::vector<MadeLine>;

/// Lines that stand before what is at that offset of the user's file.
struct Insertion {
  std::uint32_t at;
  Made lines;
  std::uint32_t removes = 0;  // so many bytes of the user's file, from `at` on
};

/// The declaration that a clause belongs to. Both may be null.
struct Owner {
  const TypeOutline* type;
  const MethodOutline* method;
};

/// What the parts of a weaving share: it numbers the clauses of all sources, and keeps the diagnostics.
class Ledger {
 public:
  /// source: Java with bodies. specification: a .jml file, whose lines are not those of the class files.
  enum class Of : std::uint8_t { source, specification };
  Ledger(const std::vector<Source>& sources, std::uint32_t first, Of of)
      : sources_(sources), first_(first), of_(of), not_checked_(sources.size()) {}

  /// Spans are of this source from now on.
  void turn_to(std::size_t file) { file_ = file; }
  [[nodiscard]] const Source& source() const { return sources_[file_]; }
  [[nodiscard]] bool is_specification() const { return of_ == Of::specification; }
  /// Returns the line number of a clause that the user wrote there.
  std::uint32_t add(Span where, std::string text);
  /// Returns the line number of generated code that is not a clause.
  std::uint32_t line(Span where);
  void wrong(const std::vector<Diagnostic>& all);
  void not_checked(const Skipped& what, const Owner& owner);
  void report(const Specification& s, const Owner& owner);
  /// What is not checked of a method is not checked of one that inherits its contract either.
  void inherit(const MethodOutline& from, const Owner& heir);
  /// A ghost variable may get an object of the program. A `set` that changes its object then changes the program.
  void ghost_gets(std::string_view name, const Tokens& value);
  void writes_through(const Token& ghost, const Owner& owner) {
    ghost_writes_.emplace_back(ghost, owner);
  }
  void report_ghost_writes();
  [[nodiscard]] bool has_gaps(const MethodOutline& m) const { return of_method_.contains(&m); }

  [[nodiscard]] const std::string& messages() const { return wrong_; }
  [[nodiscard]] const std::vector<Clause>& clauses() const { return clauses_; }
  std::vector<NotChecked> take_not_checked() { return std::move(not_checked_[file_]); }

 private:
  const std::vector<Source>& sources_;
  std::size_t file_ = 0;
  std::uint32_t first_;
  Of of_;
  std::vector<Clause> clauses_{};
  std::vector<std::vector<NotChecked>> not_checked_;  // by file
  std::map<const MethodOutline*, std::vector<NotChecked>> of_method_{};
  std::string wrong_{};
  std::set<std::string> aliasing_ghosts_{};
  std::vector<std::pair<Token, Owner>> ghost_writes_{};
};

/// What one source gets.
struct Members {
  std::vector<Insertion> inserted;
  std::vector<Callee> callees;  // by their contracts
  std::vector<Declared> methods;
  std::vector<std::string> with_invariants;
};
/// By file.
std::vector<Members> members(const Types& types, Exits exits, Ledger& ledger);

/// The regions of fields and parameters.
std::vector<Region> regions(const Outline& outline, Ledger& ledger);

}  // namespace heapsum::jml
