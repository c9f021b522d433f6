// SPDX-License-Identifier: Apache-2.0
// The last layer of the solver chain: Z3 answers the queries that no other layer has answered.
#include <optional>
#include <utility>

#include "layers.hpp"
#include "z3_core.hpp"

namespace heapsum::solver {

namespace {

class Z3Layer : public Layer {
 public:
  Z3Layer(const guard::Terms& terms, const Limits& limits, Stats& stats)
      : core_(terms, limits, &stats.counted_work) {}

  std::optional<guard::Verdict> answer(Question& q) override {
    Found found = core_.solve(q);
    switch (found.answer) {
      case guard::Answer::sat: return sat_verdict(extended(q, found.values));
      case guard::Answer::unsat: return unsat_verdict();
      case guard::Answer::unknown: return unknown_verdict(std::move(found.reason));
    }
    return std::nullopt;
  }

 private:
  Z3Core core_;
};

}  // namespace

LayerPtr z3_layer(const guard::Terms& terms, const Limits& limits, Stats& stats) {
  return std::make_unique<Z3Layer>(terms, limits, stats);
}

}  // namespace heapsum::solver
