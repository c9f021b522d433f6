// SPDX-License-Identifier: Apache-2.0
// The heap of a state with deferred sets. A read makes at most one term and a write one entry; neither lists an alias.
#pragma once

#include <optional>

#include <heapsum/semantics/deferred.hpp>

#include "policies/policy.hpp"

namespace heapsum::semantics::deferred {

using guard::Fact;
using guard::KindSet;
using guard::TermId;
using guard::WriteId;

/// Divides the kinds by what their classes are worth.
guard::Signature::Partition partition(const Step& s, KindSet kinds,
                                      const std::function<std::uint32_t(ClassId)>& worth);

/// It is valid until the oracle is asked about another state.
class Store {
 public:
  Store(const Step& s, Config& c) : s_(s), c_(c), oracle_(*s.traces), view_(oracle_.view()) {
    view_.follow(c.trace);
  }

  // Terms and atoms, in terms.cpp.

  void append(guard::Entry entry) { view_.append(c_.trace, std::move(entry)); }
  TermId add(guard::Term term);
  /// Gives an allocated object a term if it has none.
  TermId term(Location l);
  TermId representative(Location l) { return oracle_.representative(c_.trace, term(l)); }
  guard::Content content(const Value& v);
  guard::Content next_symbol(syntax::Type type);
  KindSet kinds(Location l);
  /// One of the guards must hold on the path, and no two together.
  Location select(const LocationSet& cases);
  Location either(Formula when, Location a, Location b);
  [[nodiscard]] bool has_term(Location l) const { return term_at(view_, l) != guard::kAbsent; }
  /// Returns how many elements the array has at most.
  std::uint32_t room(Location array);
  /// Returns nothing if `same` is not a constant.
  std::optional<bool> known_same(Location a, Location b);
  Formula same(Location a, Location b);
  Formula among(Location l, const std::function<bool(const guard::Kind&)>& test);
  Formula atom(Fact fact);
  /// Returns the symbol that the next atom gets.
  Formula next_bool() { return s_.terms.symbol(guard::BoolSymbol(view_.bools.size())); }

  // Fields, in read.cpp and write.cpp. The base is not null, or is a select that makes the access conditional.

  /// Returns the object if its field is in the ordinary heap.
  std::optional<Location> private_holder(Location base, FieldSlot f);
  /// Returns the field with the last write that may have hit it.
  guard::Place place(Location base, FieldSlot f);
  /// Returns the content if that needs no new term.
  std::optional<Value> known(Location base, FieldSlot f);
  /// Ends the state if the bounds leave the field no target.
  Value read(Location base, FieldSlot f);
  void write(Location base, FieldSlot f, const Value& v, guard::Write::Cause cause);
  /// A write of the program.
  void assign(Location base, FieldSlot f, const Value& v) {
    if (!write_in_cases(base, f, v)) write(base, f, v, guard::Write::Cause::program);
  }
  /// Writes a reference in the ordinary heap if the base has `private_holders`. Returns false otherwise.
  bool write_in_cases(Location base, FieldSlot f, const Value& v);
  /// Moves the field of each known object that the base may be into the trace.
  void publish_own(Location base, FieldSlot f) {
    publish(access(representative(base), f), representative(base));
  }
  /// Applies the bounds to the newest term.
  void initialise();

 private:
  const guard::Access& access(TermId base, FieldSlot f);
  bool may_be_same(TermId a, TermId b);
  const guard::TraceView::Read* last_read(const guard::Place& at);
  std::optional<Value> known_at(const guard::Place& at);
  /// Returns the objects if the base is a select, at any depth, among allocated ones that have the field in the ordinary heap.
  /// Null stands for the cases that the path excludes.
  std::optional<LocationSet> private_holders(Location base, FieldSlot f);
  std::optional<Value> read_in_cases(Location base, FieldSlot f);
  Value new_reference(const guard::Place& at);
  Value new_primitive(const guard::Place& at, syntax::Type type);
  void bound_length(const guard::Place& at, NumberTerm length);
  void publish(const guard::Access& field, TermId base);
  void log(guard::Place at, const Value& v, guard::Write::Cause cause);

  const Step& s_;
  Config& c_;
  guard::TraceOracle& oracle_;
  guard::TraceView& view_;
};

}  // namespace heapsum::semantics::deferred
