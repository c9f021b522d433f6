// SPDX-License-Identifier: Apache-2.0
// A layer that is not trusted. Its models are evaluated, and its refutations are left to the later layers, which must agree.
#include <algorithm>
#include <utility>

#include "layers.hpp"

namespace heapsum::solver {
namespace {

class ConfirmingLayer : public Layer {
 public:
  ConfirmingLayer(const guard::Terms& terms, LayerPtr doubted, OnWrongAnswer on_wrong)
      : doubted_(std::move(doubted)), on_wrong_(std::move(on_wrong)), evaluator_(terms) {}

  std::optional<guard::Verdict> answer(Question& q) override {
    std::optional<guard::Verdict> verdict = doubted_->answer(q);
    has_refuted_ = verdict && verdict->answer == guard::Answer::unsat;
    if (!verdict || has_refuted_) return std::nullopt;
    if (is_model(verdict->model, q)) return verdict;
    on_wrong_(verdict->answer);
    return std::nullopt;
  }

  void told(const Question&, const guard::Verdict& verdict) override {
    if (has_refuted_ && verdict.answer == guard::Answer::sat) on_wrong_(guard::Answer::unsat);
  }

 private:
  bool is_model(const guard::ModelPtr& model, const Question& q) {
    const auto holds = [&](guard::Formula f) { return evaluator_.holds(f, model); };
    return holds(q.goal) && (model == q.path->model() || std::ranges::all_of(q.conjuncts, holds));
  }

  LayerPtr doubted_;
  OnWrongAnswer on_wrong_;
  guard::Evaluator evaluator_;
  bool has_refuted_ = false;  // the query at hand
};

}  // namespace

LayerPtr confirming_layer(const guard::Terms& terms, LayerPtr doubted, OnWrongAnswer on_wrong) {
  return std::make_unique<ConfirmingLayer>(terms, std::move(doubted), std::move(on_wrong));
}

}  // namespace heapsum::solver
