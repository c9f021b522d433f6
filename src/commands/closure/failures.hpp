// SPDX-License-Identifier: Apache-2.0
// Sorts the failures of a search, and has their call sequences replayed. It outlives the restarts of the search.
#pragma once

#include <map>
#include <tuple>

#include <heapsum/callers/refusals.hpp>

#include "frontier.hpp"

namespace heapsum::closure {

class Failures {
 public:
  Failures(callers::Api& api, const Request& request)
      : api_(api), request_(request), open_(request.suspects) {}

  /// The last of the moves fails.
  using Moves = std::vector<const Move*>;
  /// Completes the cause. Returns nothing if the label makes it a suspected bug, unless the call only `passes_on` a refusal.
  std::optional<Blame> add(report::Cause& cause, const Moves& moves, const Surface& surface,
                           const std::function<bool(const Blame&)>& passes_on = {});
  /// The entry documents the exception, and the program throws it itself.
  bool is_documented_throw(report::Cause cause);
  /// `stores_element` says whether the earlier moves do.
  void add_refusal(const report::Cause& cause, callers::Refusal ground, const Moves& moves,
                   const Surface& surface, const std::function<bool()>& stores_element);
  void add_endless(const Moves& moves, const Surface& surface);
  /// The last move calls an invariant.
  void add_broken(const Moves& moves, const Surface& surface);
  [[nodiscard]] bool has_bug() const { return has_bug_; }
  [[nodiscard]] bool has_failed(const classfile::Method* method) const {
    return std::ranges::any_of(all_, [&](const Tried& t) { return t.reached.method == method; });
  }
  [[nodiscard]] bool are_suspects_confirmed() const {
    return open_.empty() && !request_.suspects.empty();
  }
  [[nodiscard]] task::Work work() const { return work_; }
  void tell(Evidence& evidence);

 private:
  using Calls = std::set<std::pair<Line, std::optional<std::uint32_t>>>;  // with the instructions
  struct Tried {
    Reached reached;
    std::size_t states = 0, last_state = 0;  // in which it was seen
  };

  struct Example {
    std::vector<drivers::TracedCall> calls{};
    bool follows_store = false;
  };
  /// Forgotten facts may make the shortest sequence infeasible, so a refusal has several.
  using Refused = std::map<std::size_t, Example>;  // by the number of moves

  /// Returns the shortest sequence that runs, with its calls as text.
  std::pair<const Example*, std::string> shown(const Refused& refused, const Site& site);
  std::optional<std::string> with_values(const Example& example, const Site& site);
  void note(Reached found, const Moves& moves, const Surface& surface);
  [[nodiscard]] bool is_wanted(const classfile::Method* method) const {
    return request_.methods.empty() || request_.methods.contains(method);
  }
  void mark_users(report::Cause& cause) const;
  Blame blame_of(const report::Cause& cause);
  void replay(Reached& failure, const std::vector<drivers::TracedCall>& calls);

  callers::Api& api_;
  const Request& request_;
  std::set<Site> open_, refusals_{}, passed_on_{};
  std::vector<Tried> all_{};
  std::map<std::tuple<Site, Calls, bool, bool, std::vector<std::size_t>>, Blame> blames_{};
  std::map<std::tuple<Site, std::string, callers::Refusal>, Refused>
      refused_{};  // the string is the called method
  task::Work work_ = 0;
  bool has_bug_ = false;
};

}  // namespace heapsum::closure
