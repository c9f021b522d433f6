// SPDX-License-Identifier: Apache-2.0
// The comparison of subjects, each in its share of the time and on any worker of the job.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <heapsum/assumptions/ground.hpp>
#include <heapsum/task/scheduler.hpp>

#include "table.hpp"
#include "versions.hpp"

namespace heapsum::equiv {

/// Names a subject on every rank.
struct Topic {
  std::size_t subject = 0;
  std::optional<CallsWish> calls{};  // instead of it
  bool is_proved = false;            // it needs only a second opinion
};

/// The findings on one subject.
struct Row {
  struct Witness {
    std::size_t of_case = 0;
    semantics::InputHeap input{};
    std::vector<std::string> condition{};
    lower::Extent extent{};
    Topic topic{};
  };

  Table method{};
  std::vector<Witness> witnesses{};
  assumptions::Used grounds{};
  std::set<std::string> unknown{};
  task::Usage usage{};       // of its last turn
  task::Work lowering = 0;   // of its pairs, which is not part of that
  std::size_t cases = 0;     // that it covers
  bool needs_calls = false;  // the call sequences of its class stand in for it
  std::optional<Error> error{};
  std::set<ChangedBlock> reachable{};  // in its programs
  std::set<ChangedBlock> compared{};   // on a pair of complete paths
  std::vector<PrivateState> states{};  // of its differences
  std::set<std::string> unbuilt{};     // as in JavaPair
  bool is_for_callers = true;          // as in Attempt, and so is the next
  bool is_refuted = false;
  lower::Extent extent{};  // of its latest pair

  void rest_on(const assumptions::Used& more);
};

class Comparisons {
 public:
  virtual ~Comparisons() = default;

  /// Uses this part of the time that is left. Calls share one limit on work, up to a call that takes all of it.
  virtual std::vector<Row> rows(const std::vector<Topic>& topics, double part) = 0;
  virtual std::optional<Counterexample> counterexample(const Row::Witness& witness) = 0;
};

/// Gets each row as soon as it is there, from any thread.
using OnRow = std::function<void(const Topic&, const Row&)>;

/// It does not return on a helper of the job.
std::unique_ptr<Comparisons> comparisons(Versions& versions, const Settings& settings,
                                         cluster::Job* job, OnRow on_row);

}  // namespace heapsum::equiv
