// SPDX-License-Identifier: Apache-2.0
// Decides for each ended path whether the expression of `run --where` can hold at its end.
//
// The exploration does not know the question, so its paths keep their numbers. An expression without old values is evaluated on
// the ended state. Old values need the path again from its beginning: a summary follows its flow (flow_follower.hpp), and any
// other path starts again on the input that it has discovered.
//
// "It holds" has a state within the bounds as its evidence. If --k or --scope has left inputs out of an evaluation, "it does not" needs a
// second one without that bound.
#pragma once

#include <map>
#include <memory>
#include <optional>

#include "evaluator.hpp"
#include "flow_follower.hpp"

namespace heapsum::task {

class Answerer {
 public:
  /// Both must outlive it. The desk makes the paths, which must come in order.
  Answerer(const Task& task, Desk& desk);

  struct Listed {
    report::Answer answer;
    std::optional<semantics::InputHeap> input{};  // that makes the expression true
  };
  enum class Input : std::uint8_t { not_wanted, wanted };
  /// Returns nothing if the expression holds for no input of the path.
  std::optional<Listed> ask(const semantics::Config& ended, Input input);
  [[nodiscard]] const report::AnswerCounts& counts() const { return counts_; }

 private:
  enum class Inputs : std::uint8_t { within_bounds, of_any_depth };

  std::optional<Listed> of_flow(const semantics::Config& ended, Input input);
  std::optional<Listed> of_state(const semantics::Config& ended, Input input);
  std::optional<Listed> by_second_run(const semantics::Config& ended, Input input);
  std::optional<Listed> beyond_bounds(const semantics::Config& ended);
  FlowFollower& follower(Inputs inputs);
  Evaluation evaluate(Evaluator& evaluator, const semantics::Config& ended);
  void run_again(Evaluator& evaluator, semantics::Config start, const semantics::Config& ended,
                 Evaluation& into);
  std::unique_ptr<explore::Frontier> order_for(semantics::Machine& machine);

  const Task& task_;
  Desk& desk_;
  bool needs_beginning_;  // the ended state lacks values that the expression needs
  Evaluator bounded_, unbounded_;
  std::map<Inputs, FlowFollower> followers_;
  report::AnswerCounts counts_;
  bool has_held_last_ = false;
};

}  // namespace heapsum::task
