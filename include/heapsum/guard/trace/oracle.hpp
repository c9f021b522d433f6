// SPDX-License-Identifier: Apache-2.0
// The queries that the rules of deferred sets ask. Every answer but `unknown` depends on the trace alone, and neither on earlier
// queries nor on the strategy of a search. Each call leaves the view at the trace that it was given, unless it returns sides.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include <heapsum/guard/oracle.hpp>
#include <heapsum/guard/trace/view.hpp>

namespace heapsum::guard {

class TraceOracle {
 public:
  /// A path under one side of a decision. The path holds only the conjuncts on numbers and booleans.
  struct Branch {
    Answer answer = Answer::unsat;
    Trace trace{};
    Path path{};
    bool is_shown = false;  // it is the only side, for a reason that the trace does not have
  };
  /// A decision on the kind of a term, with any number of sides.
  struct Classification {
    TermId term;
    std::span<const KindSet> parts;  // they divide the kinds that the literals leave the term
    Formula atom;                    // the next boolean symbol of the trace

    [[nodiscard]] Symbol definition(std::size_t part) const {
      return {.form = Symbol::Form::atom,
              .value = atom,
              .fact = {Fact::Form::among, term, parts[part]}};
    }
  };
  struct Side {
    std::size_t part = 0;
    bool is_forced = false;  // no other part is possible
    Branch branch{};
  };
  /// The numbers of a trace whose facts leave one shape of the input.
  struct Numbers {
    Path path;                          // over parameters and the following reads
    std::vector<const Symbol*> inputs;  // each stands for its field at entry
  };

  virtual ~TraceOracle() = default;
  virtual TraceView& view() = 0;

  // These do not search: they follow from the literals by congruence.

  /// Returns the first term that is known to equal t.
  virtual TermId representative(Trace& trace, TermId t) = 0;
  virtual KindSet kinds(Trace& trace, TermId t) = 0;
  virtual bool are_apart(Trace& trace, TermId a, TermId b) = 0;
  /// Returns the newest write, from `w` back through its log, whose base is not apart from t.
  virtual WriteId next_hit(Trace& trace, TermId t, WriteId w) = 0;
  /// Returns the newest read of the field whose base is known to equal t, or null. Requires that t is a representative.
  virtual const TraceView::Read* last_read(Trace& trace, TermId t, FieldId field);
  /// Sees more than `are_apart`, since it also propagates the facts to the tests on numbers.
  virtual bool contradicts(Trace& trace, std::span<const Fact> facts) = 0;

  // An oracle may know more of the input than the trace says, as that of an unfolded invariant does.

  /// May append that the newest term equals an earlier one.
  virtual void identify(Trace& /*trace*/) {}
  /// True if it may find out late that a path has no input, and then refuses both sides of a decision.
  [[nodiscard]] virtual bool may_refute_late() const { return false; }
  /// Returns how a call of a folded method may end on the heap that the trace leaves. A single ending is implied by the trace.
  virtual std::vector<Call::Ending> endings(const Trace& /*trace*/, const Call& /*call*/) {
    return {};
  }
  /// Such a call may read these, so the trace must have them for each allocated object.
  [[nodiscard]] virtual std::span<const FieldName> fields_of_invariants() const { return {}; }

  // These are exact within the bounds.

  /// Returns the side on which f holds, and then the other one. If there are two, each ends in its literal.
  /// A single side may end in its literal, or in an equation that the bounds force and that implies it.
  virtual std::array<Branch, 2> decide(Trace trace, const Path& path, Formula f) = 0;
  /// Returns the sides that may hold, in the order of their parts. Each ends in the definition of the atom and in its literal.
  /// Unless it is overridden, it makes one two-sided decision for each part.
  virtual std::vector<Side> classify(Trace trace, const Path& path, const Classification& by);
  /// In a fact `apart`, one term must be null or the base of a write.
  virtual Answer admits(Trace& trace, std::span<const Fact> facts) = 0;
  /// Can the newest term be a fresh object that k or a scope leaves out?
  virtual Answer exceeds_bounds(Trace& trace) = 0;

  /// Does an input that exceeds the scope, or else k, satisfy the whole trace with its forced literals? Neither k nor any scope
  /// restricts that input.
  virtual Answer admits_larger(Trace trace, std::optional<Signature::Scope> scope) = 0;

  /// Returns a set that has the kind of t on every input within the bounds. Unlike all other answers, it may depend on earlier
  /// queries, so it only serves shortcuts. If it lacks null, `decide` finds one side for a test on null that comes next.
  virtual KindSet kinds_within_bounds(Trace& trace, TermId t) { return kinds(trace, t); }

  /// Requires that the trace decides each term and its kind.
  virtual std::optional<Numbers> numbers(Trace& trace) = 0;
  /// While this is set, queries serve a report: they are not counted, and may end a moment after the deadline.
  virtual void set_reporting(bool is_reporting) = 0;
};

}  // namespace heapsum::guard
