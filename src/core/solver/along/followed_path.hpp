// SPDX-License-Identifier: Apache-2.0
// Keeps a store of facts about numbers in step with the path that is asked about. A conjunct is added once for all paths below it.
//
// The store *captures* a conjunct if every change of values that the store allows keeps the conjunct true. Any other conjunct *pins*
// its symbols. So a layer may change the symbols that are not pinned, as its store allows, and still has a model of the path.
#pragma once

#include <cstdint>
#include <vector>

#include "question.hpp"
#include "support.hpp"

namespace heapsum::solver {

/// A Store has `Mark mark()` and `undo(Mark)`.
template <typename Store>
class FollowedPath {
 public:
  FollowedPath(const guard::Terms& terms, Supports& supports, Store& store)
      : terms_(terms), supports_(supports), store_(store) {}

  /// `capture` adds a conjunct to the store, and returns whether the store captures it.
  void follow(const Question& q, const auto& capture) {
    const std::size_t shared = q.path->shared_with(path_);
    if (shared < levels_.size()) store_.undo(levels_[shared].before);
    for (; levels_.size() > shared; levels_.pop_back()) pin(levels_.back().pinned, -1);
    for (const guard::Formula f : q.conjuncts.subspan(shared)) {
      Level& level = levels_.emplace_back(Level{store_.mark(), Supports::kEmpty});
      if (!terms_.has_numbers(f) || capture(f)) continue;
      level.pinned = supports_.of(f);
      pin(level.pinned, 1);
    }
    path_ = *q.path;
  }

  [[nodiscard]] bool is_pinned(std::uint32_t symbol) const {
    return all_pinned_ > 0 || (symbol < pinned_.size() && pinned_[symbol] > 0);
  }

 private:
  struct Level {
    Store::Mark before;
    Supports::SetId pinned;
  };

  void pin(Supports::SetId unknowns, int times) {
    if (unknowns == Supports::kEverything) {
      all_pinned_ += times;
      return;
    }
    for (const Unknown u : supports_.members(unknowns)) {
      if (!u.is_number()) continue;
      if (pinned_.size() <= u.index()) pinned_.resize(u.index() + std::size_t{1});
      pinned_[u.index()] += times;
    }
  }

  const guard::Terms& terms_;
  Supports& supports_;
  Store& store_;
  guard::Path path_;
  std::vector<Level> levels_;  // by conjunct of that path
  std::vector<int> pinned_;    // by symbol: how many conjuncts pin it
  int all_pinned_ = 0;
};

}  // namespace heapsum::solver
