// SPDX-License-Identifier: Apache-2.0
// Asks a question about the paths of a summary, each of which is a flow, in a second exploration with bounds of its own.
//
// That exploration evaluates the old values first, which divides the inputs, and then follows only the flows that are asked about.
// They come in depth-first order, so it keeps the states beside the last one, and runs each shared prefix once.
#pragma once

#include <optional>
#include <vector>

#include <heapsum/explore/flow.hpp>

#include "evaluator.hpp"

namespace heapsum::task {

class FlowFollower {
 public:
  explicit FlowFollower(Task task);

  /// Evaluates the expression for the inputs that make the decisions of this state, which may be of another desk.
  Evaluation evaluate(const semantics::Config& ended);
  [[nodiscard]] Desk& desk() { return desk_; }

 private:
  struct Pending {
    semantics::Config state;
    EntryValuesPtr values{};  // null until the method begins
    std::size_t events = 0, decisions = 0;
    explore::FlowDigest flow{};
    std::size_t shared = 0;  // so many of its decisions are those of the last path
  };

  void turn_to(const semantics::History& history);
  [[nodiscard]] bool is_on_flow(const Pending& pending) const;
  void push(Pending next);
  std::optional<Pending> take_next();
  void advance(Pending next);
  void go_on_at_call(Pending stopped);

  Task task_;
  Desk desk_{task_};
  Evaluator evaluator_{task_, desk_, desk_.machine().bounds()};
  explore::Budget budget_ = desk_.budget();
  std::uint64_t steps_ = 0;
  Evaluation of_old_values_;  // a limit may have lost states of any later flow
  std::vector<Pending> pending_;
  semantics::History last_;
  std::vector<explore::FlowDigest> prefixes_{
      explore::FlowDigest{}};              // of the last path, by number of decisions
  std::vector<std::size_t> decisions_{0};  // of that path, by number of events
};

}  // namespace heapsum::task
