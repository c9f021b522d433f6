// SPDX-License-Identifier: Apache-2.0
// A path with deferred sets in its own simplest terms (docs/deferred-sets.md, "Reading a path"). The result depends on the trace
// alone, and takes no query.
//
// The values that it returns are *shown* values: their symbolic locations and symbols are those of `path_of`, and no longer those
// of the trace.
#pragma once

#include <map>
#include <memory>
#include <vector>

#include <heapsum/semantics/expansion.hpp>

#include "describe/simplify/translation.hpp"

namespace heapsum::report {

class SimplePath {
 public:
  /// Names the input objects of `shown`, which is `ended` or its expansion.
  SimplePath(const FrontEnd& source, const semantics::Machine& machine,
             const semantics::Config& ended, semantics::deferred::Expansion& shown);

  /// Returns the tests as events, of which none is forced.
  std::vector<semantics::Event> tests();
  /// The fields of an allocated object appear where a term first could read them, or at the end.
  std::vector<semantics::deferred::Assignment> writes();
  [[nodiscard]] bool writes_at_symbolic_index() const;
  /// Returns a value of the state as a shown one.
  semantics::Value at_end(const semantics::Value& v) { return shown(pass_->value(v)); }

  /// The reference is a shown one.
  semantics::AccessPathPtr path_of(semantics::Location symbolic);
  /// Returns null for a symbol of the trace that stands for no name.
  semantics::AccessPathPtr path_of(const guard::Content& symbol);

  /// A variable of the source, for a short name.
  struct Holder {
    std::string stem;
    bool is_repeated = false;  // the path mentions the reference several times
  };
  /// Returns null unless a variable held the reference, and its name depends on a write or an index.
  [[nodiscard]] const Holder* holder_of(const semantics::AccessPath& reference) const;
  /// Returns null unless a variable held the shown number, and it has many operands.
  [[nodiscard]] const Holder* holder_of(guard::NumberTerm number) const;
  /// Returns the first access path that the tests show to be an object, and that is longer than k allows without an alias.
  semantics::AccessPathPtr beyond(std::uint32_t k);

 private:
  void find_holders(const FrontEnd& source);
  [[nodiscard]] semantics::Location location(NameId id) const;
  [[nodiscard]] semantics::Value shown(const guard::Content& v) const;
  const semantics::AccessPathPtr& path(NameId id);
  [[nodiscard]] semantics::AccessPathPtr new_path(NameId id) const;
  [[nodiscard]] semantics::Derivation derivation(NameId id) const;
  void add_private_fields(const FrontEnd& source);
  void add_fields_of(semantics::Location l);
  void name_objects(semantics::deferred::Expansion& shown);
  NameId name_in_input(guard::TermId t, const semantics::deferred::Expansion& shown,
                       const std::vector<NameId>& objects);

  const syntax::Program& program_;
  guard::TraceView& view_;
  const semantics::Config& ended_;
  std::vector<semantics::Event> events_;
  std::unique_ptr<Translation> pass_;
  std::vector<std::uint32_t> numbers_{0};        // by write of the log: its printed number
  std::vector<semantics::AccessPathPtr> paths_;  // by name
  std::map<const semantics::AccessPath*, Holder> holders_of_references_;
  std::map<guard::NumberTerm, Holder> holders_of_numbers_;
};

}  // namespace heapsum::report
