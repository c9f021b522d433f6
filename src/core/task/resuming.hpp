// SPDX-License-Identifier: Apache-2.0
// The depth-first frontier that reads and writes the nodes of a Bookmark.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <unordered_set>
#include <vector>

#include <heapsum/explore/engine.hpp>
#include <heapsum/task/bookmark.hpp>

namespace heapsum::task {

class ResumingFrontier final : public explore::Frontier {
 public:
  using Nodes = std::vector<Bookmark::Node>;

  explicit ResumingFrontier(Nodes earlier) : earlier_(std::move(earlier)) {}

  void fork(explore::Waiting& here, std::vector<explore::Waiting>& others,
            std::size_t depth) override;
  void push(explore::Waiting state) override { current_ = std::move(state); }
  explore::Waiting pop() override;
  /// A skipped state counts until the search has come to the pause.
  [[nodiscard]] std::size_t size() const override {
    return pending_.size() + skipped_.size() + (current_ ? 1 : 0);
  }
  std::optional<explore::Waiting> give_away() override { return {}; }

  /// Makes a resumed search follow the current path again.
  void pin() { pinned_ = nodes_.size(); }
  /// Notes the end of the current path. It is pinned if it fails, has a new decision, or is among the first that end so.
  void note_end(const semantics::Config& ended);

  /// The search has not yet come to the state at which it was paused.
  [[nodiscard]] bool is_replaying() const { return next_ < earlier_.size(); }
  [[nodiscard]] std::uint64_t skipped_paths() const { return skipped_paths_; }
  void count_skipped(explore::Result& result) const;
  /// Returns the nodes from which a stopped search can go on.
  Nodes paused() &&;

 private:
  struct Pending {
    explore::Waiting state;
    Bookmark::Node node;
  };
  /// The outcome, and the flags that results and ledgers count.
  using End = std::tuple<semantics::OutcomeKind, explore::CutAt, bool, bool, bool>;
  struct Ends {
    std::size_t first = 0;  // among the nodes
    std::uint64_t seen = 0, skipped = 0;
  };

  void skip_to_next();
  void stop_skipping();
  bool has_new_decision(const semantics::History& history);
  bool has_new_callers(const semantics::Config& ended);

  Nodes earlier_, nodes_{};
  std::size_t next_ = 0;    // of earlier_
  std::size_t pinned_ = 0;  // so many of nodes_ stay
  bool is_recording_ = true;
  Bookmark::Node at_{};  // of the state that is being followed
  std::optional<explore::Waiting> current_{};
  std::vector<Pending> pending_{}, skipped_{};
  std::map<End, Ends> ends_{};
  std::uint64_t skipped_paths_ = 0;
  std::unordered_set<std::uint64_t> decisions_{};
  std::set<std::set<syntax::ExprId>> callers_;  // of the arrays at which paths were cut
  semantics::History noted_{};                  // its events are in decisions_
};

}  // namespace heapsum::task
