// SPDX-License-Identifier: Apache-2.0
// A path with deferred sets in its own simplest terms (docs/reference/formats.md, "The text of a path"). The result depends on the trace
// alone.
//
// The values that it returns are *shown* values: their symbolic locations and symbols are those of `path_of`, and no longer those
// of the trace. The `after` of such an access path is a write of the WriteLog.
#pragma once

#include <memory>
#include <unordered_map>
#include <vector>

#include <heapsum/semantics/expansion.hpp>

#include "describe/simplify/passes.hpp"

namespace heapsum::report {

class SimplePath {
 public:
  /// A test or a write.
  struct Line {
    enum class Kind : std::uint8_t { test, write };
    Kind kind = Kind::test;
    std::uint32_t index = 0;         // in ShownTests or in the WriteLog
    std::size_t events = 0;          // so many have happened by then
    guard::Content value{};          // of a write
    NameId name = NameTable::kNull;  // of that value, if it has one
    bool operator==(const Line&) const = default;
  };
  struct Overwritten {
    Line line;
    std::uint32_t by;  // a write that is not hidden
  };
  struct Case {
    guard::Formula guard;
    semantics::Value value;
  };

  SimplePath(const FrontEnd& source, const semantics::Machine& machine);

  /// Becomes the path of the state, which must outlive its use.
  void follow(const semantics::Config& ended);
  /// Names the input objects of `shown`, which is the ended state or its expansion.
  void add_heap(semantics::deferred::Expansion& shown);

  /// Replaces `all` by the lines in the order of the program. The fields of an allocated object appear where a term first
  /// could read them, or at the end.
  void list_lines(std::vector<Line>& all) const;
  /// Returns the program's writes that later ones hide, if they are few. Otherwise it returns the first few that were
  /// overwritten through another reference, since a reader of the source would not expect those.
  [[nodiscard]] std::vector<Overwritten> overwritten() const;
  /// True if an equal line of the path before had the same meaning.
  [[nodiscard]] bool is_kept(const Line& line) const;
  /// Returns an event that is not forced.
  [[nodiscard]] semantics::Event test(const Line& line) const;
  semantics::deferred::Assignment write(const Line& line);
  [[nodiscard]] bool writes_at_symbolic_index() const;
  /// Returns a value of the state as a shown one.
  semantics::Value at_end(const semantics::Value& v) { return shown(pass_->value(v)); }

  /// The reference is a shown one.
  semantics::AccessPathPtr path_of(semantics::Location symbolic);
  /// Returns null for a symbol of the trace that stands for no name.
  semantics::AccessPathPtr path_of(const guard::Content& symbol);

  /// From now on, `holder_of` knows only the variables of the first so many events.
  void set_horizon(std::size_t events) { horizon_ = events; }
  /// Returns null unless a variable held the reference, and its name depends on a write or an index.
  [[nodiscard]] const Holder* holder_of(const semantics::AccessPath& reference) const;
  /// Returns null unless a variable held the shown number, and it has many operands.
  [[nodiscard]] const Holder* holder_of(guard::NumberTerm number) const;
  /// Returns nothing unless it is a read behind a few writes. The first case whose guard holds applies.
  [[nodiscard]] std::vector<Case> cases_of(const semantics::AccessPath& read) const;
  /// Returns the first access path that the tests show to be an object, and that is longer than k allows without an alias.
  semantics::AccessPathPtr beyond(std::uint32_t k);

 private:
  [[nodiscard]] semantics::Location location(NameId id) const;
  [[nodiscard]] semantics::Value shown(const guard::Content& v) const;
  const semantics::AccessPathPtr& path(NameId id);
  [[nodiscard]] semantics::AccessPathPtr new_path(NameId id) const;
  [[nodiscard]] semantics::Derivation derivation(NameId id) const;
  void add_private_fields();
  [[nodiscard]] guard::Content written(const WriteLog::Write& write) const;
  void add_fields_of(semantics::Location l);
  void name_objects(semantics::deferred::Expansion& shown);
  NameId name_in_input(guard::TermId t, const semantics::deferred::Expansion& shown,
                       const std::vector<NameId>& objects);

  const FrontEnd& source_;
  const syntax::Program& program_;
  guard::TraceView& view_;
  Passes passes_;
  const semantics::Config* ended_ = nullptr;
  Translation* pass_ = nullptr;
  std::vector<semantics::AccessPathPtr> paths_;                          // by name
  std::unordered_map<const semantics::AccessPath*, NameId> late_names_;  // that are not plain
  std::size_t horizon_ = SIZE_MAX;
};

}  // namespace heapsum::report
