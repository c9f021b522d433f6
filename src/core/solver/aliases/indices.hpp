// SPDX-License-Identifier: Apache-2.0
// An access at a symbolic index i makes a select for each element c, with the guard i = c. Deciding these one by one would take a
// split and a check of the numbers for each element. So the solver splits on the value of i:
//
//   fixed index   i = c  ⇒  each guard i = d holds exactly if d is c
//
// Once one select has chosen i = c, all others on that index follow without a split, and their guards need no check. The first
// value to try is the one in a model of the path's tests.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include <heapsum/guard/model.hpp>
#include <heapsum/guard/trace/view.hpp>

namespace heapsum::solver::aliases {

/// index = element, or its negation.
struct IndexGuard {
  guard::NumberTerm index, element;
  bool is_negated = false;

  /// Returns whether it holds if `fixed` does, which must not be negated. Returns nothing for another index.
  [[nodiscard]] std::optional<bool> under(const IndexGuard& fixed) const {
    if (index != fixed.index) return std::nullopt;
    return (element == fixed.element) != is_negated;
  }
};

std::optional<IndexGuard> index_guard(const guard::Terms& terms, guard::Formula f);

class Closure;

/// The selects of the view by their index, which is that of their first guard.
class Indices {
 public:
  Indices(const guard::Terms& terms, const guard::TraceView& view)
      : terms_(terms), view_(view), evaluator_(terms) {}

  /// True if the view has an access with many cases. A few selects are decided as fast one by one.
  [[nodiscard]] bool has_many();
  /// Returns the oldest select with the index of this one. Returns null if it has none, or if the view has only few selects.
  guard::TermId first_with_index(guard::TermId select);
  /// Requires that it has one.
  [[nodiscard]] guard::NumberTerm index_of(guard::TermId select) const {
    return first_guard(select)->index;
  }
  /// Returns the select whose case has fixed the index of this one in the closure, or null.
  guard::TermId fixer_of(const Closure& c, guard::TermId select);
  /// Returns whether the guard holds if `fixer` takes its case in the closure, or nothing if that does not decide it.
  [[nodiscard]] std::optional<bool> truth_of(const Closure& c, guard::TermId fixer,
                                             guard::Formula guard) const;
  /// Returns the open select with the same index whose first guard names the value in the advised model, or else this one.
  guard::TermId most_promising(const Closure& c, guard::TermId select);
  /// Returns the end of the access that begins at t: its selects on one index, and the reads between them.
  guard::TermId end_of_access(guard::TermId t);
  /// The model only orders the splits, so any will do, or null.
  void advise(const guard::ModelPtr& model) {
    if (view_.selects.size() > kFewSelects) advice_ = model;
  }

 private:
  static constexpr std::size_t kFewSelects = 16;

  struct Entry {
    std::uint64_t serial = 0;  // of the select's test
    guard::TermId first = guard::kNullTerm;
  };

  [[nodiscard]] std::optional<IndexGuard> first_guard(guard::TermId select) const {
    return index_guard(terms_, view_.terms[select].cases->front().guard);
  }

  const guard::Terms& terms_;
  const guard::TraceView& view_;
  guard::Evaluator evaluator_;
  guard::ModelPtr advice_;
  std::vector<Entry> entries_;  // by term
};

}  // namespace heapsum::solver::aliases
