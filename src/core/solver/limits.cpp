// SPDX-License-Identifier: Apache-2.0
// The layer that stands before the searching ones: past the deadline
// or after a cancel nothing is searched any more.
#include "limits.hpp"

#include "layers.hpp"

namespace heapsum::solver {

const char* reason_for_stop(const Budget& budget) {
  if (budget.is_cancelled()) return "interrupted";
  if (budget.lacks_memory()) return "out of memory";
  return budget.is_late() ? "timeout" : kTooMuchWork;
}

namespace {

class LimitsLayer : public Layer {
 public:
  explicit LimitsLayer(const Limits& limits) : limits_(limits) {}

  std::optional<guard::Verdict> answer(Question&) override {
    if (!limits_.budget.is_over()) return std::nullopt;
    return unknown_verdict(reason_for_stop(limits_.budget));
  }

 private:
  Limits limits_;
};

}  // namespace

LayerPtr limits_layer(const Limits& limits) { return std::make_unique<LimitsLayer>(limits); }

}  // namespace heapsum::solver
