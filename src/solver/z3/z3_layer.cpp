// SPDX-License-Identifier: Apache-2.0
// The last layer of the solver chain: Z3 answers the queries that no other layer has answered, and has the last turn.
#include <optional>
#include <utility>

#include "layers.hpp"
#include "z3_core.hpp"

namespace heapsum::solver {

namespace {

class Z3Layer : public Layer {
 public:
  Z3Layer(const guard::Terms& terms, const Limits& limits, Stats& stats)
      : core_(terms, limits, &stats.counted_work), stats_(stats) {}

  std::optional<guard::Verdict> answer(Question& q) override {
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
  Z3Core core_;
  Stats& stats_;
};

}  // namespace

LayerPtr z3_layer(const guard::Terms& terms, const Limits& limits, Stats& stats) {
  return std::make_unique<Z3Layer>(terms, limits, stats);
}

}  // namespace heapsum::solver
