// SPDX-License-Identifier: Apache-2.0
// The trace of one path at a time, as facts beside those of the invariant. Following another trace costs only the entries in
// which the two differ.
//
// Promise: the facts depend on the trace alone. So do the calls that are awake, since only entries of the trace wake them.
#pragma once

#include <heapsum/guard/trace/view.hpp>

#include "path/rechecks.hpp"

namespace heapsum::unfold {

class Mirror {
 public:
  /// States the invariants. The view is that of the oracle whose traces are followed.
  Mirror(Logic& logic, Facts& facts, Calls& calls, Rechecks& rechecks, const guard::Terms& terms,
         guard::TraceView& view);

  /// Leaves the view at the trace too.
  void follow(const guard::Trace& trace);

  // Of the trace that was followed last.

  [[nodiscard]] Expr reference(guard::TermId t) const { return spelled(terms_[t]); }
  Expr image(const guard::Content& content);
  /// Returns the first term with this image, if there is one.
  [[nodiscard]] std::optional<guard::TermId> term_of(const Expr& image) const;
  /// The entry's receiver and arguments.
  [[nodiscard]] const Exprs& roots() const { return roots_; }
  /// Returns the constant of a given or allocated object, by its guard::Term::label.
  Expr object(std::uint32_t label);
  /// States the call on the heap that the trace leaves.
  Rechecks::Result recheck(const guard::Call& call);
  /// Returns the condition that it ends as the entry says.
  [[nodiscard]] Expr ends_as(const Rechecks::Result& result,
                             const guard::Call::Ending& ending) const;
  /// The calls in the trace, with their arguments.
  [[nodiscard]] const std::vector<std::pair<const guard::Call*, Exprs>>& rechecked() const {
    return rechecked_;
  }

 private:
  void add(const guard::Term& term);
  void add(const guard::Write& write);
  void add(const guard::Symbol& symbol);
  void add(const guard::Literal& literal);
  void add(const guard::Fact& fact);
  void add(const guard::Element&) {}
  void add(const guard::Call& call);
  Exprs arguments_of(const guard::Call& call);
  Expr added_object(const guard::Term& term);
  const Field& field_at(const guard::Place& place);
  Expr read(const guard::Place& place);
  Expr formula_of(const guard::Fact& fact);
  void enter(const Expr& reference);
  [[nodiscard]] Expr spelled(const Expr& reference, unsigned depth = 0) const;

  void translate(guard::NodeRef root);
  [[nodiscard]] std::optional<Expr> allocated_in(
      const std::optional<syntax::FieldOf>& constant) const;
  [[nodiscard]] bool is_initial(const ChangedHeap::Write& write) const;
  Expr on_floats(syntax::Type type);
  Expr number_of(const guard::NumberNode& node);
  std::optional<std::int64_t> magnitude_of(const Expr& number);
  Expr formula(guard::Formula f);
  Expr number(guard::NumberTerm t);

  Logic& logic_;
  Facts& facts_;
  Calls& calls_;
  Rechecks& rechecks_;
  const guard::Terms& formulas_;
  guard::TraceView& view_;
  Exprs roots_, primitive_roots_;
  z3::func_decl serial_, holder_;
  std::map<std::uint32_t, Expr> objects_;

  std::shared_ptr<guard::TraceLink> newest_;  // keeps `links_` alive
  std::vector<const guard::TraceLink*> links_;
  std::vector<std::size_t> scopes_;  // how many links there were at each push
  Exprs terms_, bools_, numbers_;
  ChangedHeap heap_;
  std::vector<std::pair<const guard::Call*, Exprs>> rechecked_;
  ExprMap<guard::TermId> by_image_;
  ExprMap<Expr> spellings_;  // of references that equal the root of a call
  std::unordered_map<guard::NodeRef, Expr, guard::NodeHash> images_;
  ExprMap<std::optional<std::int64_t>> magnitudes_;
  std::vector<guard::NodeRef> stack_;
};

}  // namespace heapsum::unfold
