// SPDX-License-Identifier: Apache-2.0
// The terms, symbols and bounds of a trace as nodes. A read becomes a case for each write that it may meet, so the graph is a
// function of the input. A node is made when it is first needed.
#pragma once

#include <functional>
#include <vector>

#include <heapsum/semantics/expansion.hpp>

#include "graph/graph_builder.hpp"

namespace heapsum::report {

class TraceGraph {
 public:
  using Index = PathGraph::Index;

  /// The view must be at the trace of the expansion. A wordless graph needs only `expanded_beside_log`.
  TraceGraph(const semantics::Machine& machine, const Naming& naming,
             const semantics::Config& ended, const semantics::deferred::Expansion& expansion,
             Formulas formulas);
  PathGraph take() { return builder_.take(); }

 private:
  using Kind = PathGraph::Kind;
  using TermId = guard::TermId;

  // In trace_graph.cpp.
  void add_entries();
  Index term(const guard::Term& t);
  Index symbol(guard::NodeRef n);
  Index content(const guard::Content& c);
  Index read(const guard::Place& place);
  Index at_entry(const guard::Place& place);
  Index among(TermId t, guard::KindSet kinds);
  Index has_class(TermId t, guard::KindSet kinds);
  void add_log();
  void add_final_fields(std::size_t object);
  Index final_field(semantics::Location l, guard::FieldId field, Index otherwise);

  // In trace_bounds.cpp.
  void add_bounds();
  void bound_depths();
  void bound_scopes();
  void separate_regions();
  void restrict_targets(TermId t);
  /// Returns a number for each term: that of the first term which equals it, where an object has 0.
  Index inherited(TermId t, const std::vector<Index>& numbers, Index own);
  [[nodiscard]] bool may_be_first(TermId t) const;
  const std::vector<TermId>& earlier_aliases(TermId t);
  [[nodiscard]] bool may_hold(TermId t, guard::KindSet objects) const;
  Index is_fresh(TermId t);
  Index is_initial(TermId t);
  Index literal(std::int64_t n) { return builder_.number(guard::NumberTerm::literal(n)); }
  Index sum(Index a, Index b);
  void require(Index condition, Index consequence);

  const syntax::Program& program_;
  guard::TraceView& view_;
  const semantics::Config& ended_;
  const semantics::deferred::Expansion& expansion_;
  GraphBuilder builder_;
  NodeTable& nodes_;
  std::vector<Index> terms_, tests_, bounds_;
  std::vector<std::vector<TermId>> aliases_;  // by term; empty until they are needed
};

}  // namespace heapsum::report
