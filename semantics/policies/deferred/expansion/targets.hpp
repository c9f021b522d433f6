// SPDX-License-Identifier: Apache-2.0
// The targets that each term of a state may have, and guards that say which one it has.
#pragma once

#include <map>
#include <span>
#include <vector>

#include <heapsum/semantics/expansion.hpp>

namespace heapsum::semantics::deferred {

using guard::Fact;
using guard::TermId;

/// The queries in its scope are for a report.
class Reporting {
 public:
  explicit Reporting(guard::TraceOracle& oracle) : oracle_(oracle) { oracle.set_reporting(true); }
  Reporting(const Reporting&) = delete;
  Reporting& operator=(const Reporting&) = delete;
  ~Reporting() { oracle_.set_reporting(false); }

 private:
  guard::TraceOracle& oracle_;
};

/// If t is a select between null and one term, returns that case. Else returns t under `true`.
guard::Cell<TermId> unless_null(const guard::TraceView& view, TermId t);

class TermTargets {
 public:
  TermTargets(const Machine& machine, Config& c);

  /// Returns the objects and fresh terms that t may equal, in order.
  std::span<const TermId> of(TermId t) { return targets_[representative(t)]; }
  /// Returns those that are left under the facts.
  std::vector<TermId> of(TermId t, std::vector<Fact> facts);
  bool may_be(TermId t, TermId target) { return std::ranges::binary_search(of(t), target); }
  /// False only if no input of the path satisfies the facts.
  bool admits(std::span<const Fact> facts);
  TermId representative(TermId t) { return oracle_.representative(c_.trace, t); }

  Formula same(TermId a, TermId b);
  Formula among(TermId t, guard::KindSet kinds) { return atom({Fact::Form::among, t, kinds}); }
  /// Returns "t is this one of its possible targets".
  Formula is(TermId t, TermId target, std::span<const TermId> possible);
  /// Returns the conjunction. It notes a long one, so that reports can name it.
  Formula all_of(std::span<const Formula> parts);
  /// Returns a term or symbol for a field that the path has not read in this way.
  guard::Content content_at(const guard::Place& place, syntax::Type type);
  void add_bound(Formula f) { added_.emplace_back(guard::Literal{f, guard::Literal::Role::bound}); }

  /// Appends the new definitions to the trace, which then serves no query, and returns the long conjunctions.
  std::vector<Formula> finish();

 private:
  Formula atom(Fact fact);
  Formula differs(TermId target, std::span<const TermId> from);
  [[nodiscard]] Formula is_read(TermId t) const;

  guard::Terms& terms_;
  guard::TraceOracle& oracle_;
  guard::TraceView& view_;
  Config& c_;
  bool is_exact_;
  std::vector<std::vector<TermId>> targets_;  // by representative
  std::map<std::tuple<Fact::Form, TermId, std::uint32_t>, Formula> atoms_;
  std::map<TermId, Formula> fresh_;
  std::vector<guard::Entry> added_;
  std::vector<Formula> shared_;
  TermId next_term_;
  std::size_t next_bool_, next_number_;
};

}  // namespace heapsum::semantics::deferred
