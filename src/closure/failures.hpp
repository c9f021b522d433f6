// SPDX-License-Identifier: Apache-2.0
// Sorts the failures of a search, and has their call sequences replayed. It outlives the restarts of the search.
#pragma once

#include <map>
#include <tuple>

#include "frontier.hpp"

namespace heapsum::closure {

class Failures {
 public:
  Failures(programs::Api& api, const Request& request)
      : api_(api), request_(request), open_(request.suspects) {}

  /// The last of the moves fails.
  using Moves = std::vector<const Move*>;
  /// Returns nothing unless the labels blame the arguments.
  std::optional<Blame> add(report::Cause cause, const Moves& moves, const Surface& surface);
  void add_endless(const Moves& moves, const Surface& surface);
  /// The last move calls an invariant.
  void add_broken(const Moves& moves, const Surface& surface);
  [[nodiscard]] bool has_bug() const { return has_bug_; }
  [[nodiscard]] bool are_suspects_confirmed() const {
    return open_.empty() && !request_.suspects.empty();
  }
  [[nodiscard]] task::Work work() const { return work_; }
  void tell(Evidence& evidence) const;

 private:
  using Calls = std::set<std::pair<Line, std::optional<std::uint32_t>>>;  // with the instructions
  struct Tried {
    Reached reached;
    std::size_t states = 0, last_state = 0;  // in which it was seen
  };

  void note(Reached found, const Moves& moves, const Surface& surface);
  [[nodiscard]] bool is_wanted(const classfile::Method* method) const {
    return request_.methods.empty() || request_.methods.contains(method);
  }
  Blame blame_of(const report::Cause& cause);
  void replay(Reached& failure, const std::vector<drivers::TracedCall>& calls);

  programs::Api& api_;
  const Request& request_;
  std::set<Site> open_, refusals_{};
  std::vector<Tried> all_{};
  std::map<std::tuple<Site, Calls, bool, std::vector<std::size_t>>, Blame> blames_{};
  task::Work work_ = 0;
  bool has_bug_ = false;
};

}  // namespace heapsum::closure
