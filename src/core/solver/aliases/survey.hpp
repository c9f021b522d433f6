// SPDX-License-Identifier: Apache-2.0
// Decisions on the kind of a term. Beyond k the bound forces aliases, so most sides have no input, and each would cost a sweep
// over all cases. A survey visits each case once, and reads the term's kinds there. That answers the null check and the dispatch,
// and divides the cases among the sides of a fork. A path makes surveys only after a sweep has refuted a test on kinds.
#pragma once

#include <optional>
#include <span>
#include <vector>

#include <boost/container/small_vector.hpp>

#include "aliases/portfolio.hpp"

namespace heapsum::solver::aliases {

/// A side that may hold, with its share of the path's notes.
struct Share {
  std::size_t part = 0;
  guard::Answer answer = guard::Answer::sat;
  ClosurePtr witness{};  // null: that of the path
  CaseList cases{};      // empty: those of the path
};
using Shares = boost::container::small_vector<Share, 4>;

/// Each function takes a representative. The parts must divide its kinds.
class Survey {
 public:
  Survey(Workspace& ws, Portfolio& portfolio) : ws_(ws), portfolio_(portfolio) {}

  /// Returns a set that has the kind of t on every input, or no kind if the path makes no survey.
  KindSet kinds(Memo& memo, TermId t);
  /// Returns the possible sides, or none if the path makes no survey.
  Shares divide(Memo& memo, TermId t, std::span<const KindSet> parts);
  /// The same on any path. Without a survey, it takes at most one query for each part.
  Shares classify(Memo& memo, TermId t, std::span<const KindSet> parts);
  /// Returns the oldest term that equals t on every input, perhaps t itself. Returns nothing unless a survey shows it at once, or
  /// if the literals let an older one be null.
  std::optional<TermId> oldest_alias(Memo& memo, TermId t);

 private:
  /// Moves the cases to `seen_`, and notes the kinds. Returns false if the path makes no survey.
  bool visit(Memo& memo, TermId t);
  std::optional<std::size_t> only_part(KindSet kinds, std::span<const KindSet> parts);
  Shares divide_seen(const Memo& memo, std::span<const KindSet> parts);
  CaseList seen_among(Fact fact);
  std::optional<Share> share_of(const Memo& memo, Fact fact);

  Workspace& ws_;
  Portfolio& portfolio_;
  std::vector<Case> seen_;
};

}  // namespace heapsum::solver::aliases
