// SPDX-License-Identifier: Apache-2.0
// The last layer of the solver chain: Z3 answers the queries that no other layer has answered, and has the last turn.
#include <optional>
#include <unordered_set>
#include <utility>

#include <heapsum/guard/walk.hpp>

#include "layers.hpp"
#include "limits.hpp"
#include "z3_core.hpp"

namespace heapsum::solver {

namespace {

/// Z3 reads a whole formula before it looks at its limit, so a turn has to cover that.
bool is_too_large_for(unsigned effort, const guard::Terms& terms, const Question& q) {
  constexpr std::size_t kNodesOfEffort = 50;
  const std::size_t most = kNodesOfEffort * effort;
  std::unordered_set<guard::NodeRef, guard::NodeHash> seen;
  std::vector<guard::NodeRef> open{{false, q.goal.node()}};
  for (const guard::Formula f : q.sent) open.push_back({false, f.node()});
  while (!open.empty() && seen.size() <= most) {
    const guard::NodeRef next = open.back();
    open.pop_back();
    if (seen.insert(next).second)
      guard::for_each_child(terms, next, [&](guard::NodeRef child) { open.push_back(child); });
  }
  return seen.size() > most;
}

class Z3Layer : public Layer {
 public:
  Z3Layer(const guard::Terms& terms, const Limits& limits, Stats& stats)
      : terms_(terms),
        core_(terms, limits, &stats.counted_work),
        stats_(stats),
        effort_(limits.effort) {}

  std::optional<guard::Verdict> answer(Question& q) override {
    if (q.turn != 0 && is_too_large_for(q.turn, terms_, q)) return std::nullopt;
    // The other stages have had the whole effort, and failed.
    if (q.turn == 0 && q.in_doubt && effort_ != 0 && is_too_large_for(effort_, terms_, q))
      return unknown_verdict(kTooMuchWork);
    Found found = core_.solve(q);
    if (found.answer == guard::Answer::unknown && q.turn != 0) {
      stats_.counted_work += work_of_lost_turn(q.turn);
      return std::nullopt;
    }
    switch (found.answer) {
      case guard::Answer::sat: return sat_verdict(extended(q, found.values));
      case guard::Answer::unsat: return unsat_verdict();
      case guard::Answer::unknown: return unknown_verdict(std::move(found.reason));
    }
    return std::nullopt;
  }

 private:
  const guard::Terms& terms_;
  Z3Core core_;
  Stats& stats_;
  unsigned effort_;
};

}  // namespace

LayerPtr z3_layer(const guard::Terms& terms, const Limits& limits, Stats& stats) {
  return std::make_unique<Z3Layer>(terms, limits, stats);
}

}  // namespace heapsum::solver
