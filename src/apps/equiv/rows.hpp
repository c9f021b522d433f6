// SPDX-License-Identifier: Apache-2.0
// The comparison of all subjects, each in its share of the time and on any worker of the job.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include <heapsum/assumptions/ground.hpp>
#include <heapsum/task/scheduler.hpp>

#include "versions.hpp"

namespace heapsum::equiv {

/// The findings on one subject.
struct Row {
  struct Witness {
    std::size_t of_case = 0;
    semantics::InputHeap input{};
    std::vector<std::string> condition{};
  };

  report::MethodEquivalence method{};
  std::vector<Witness> witnesses{};
  assumptions::Used grounds{};
  std::set<std::string> unknown{};
  task::Usage usage{};       // of its last turn
  std::size_t cases = 0;     // that it covers
  bool needs_calls = false;  // the call sequences of its class stand in for it
  std::optional<Error> error{};
  std::set<ChangedBlock> reachable{};  // in its programs
  std::set<ChangedBlock> compared{};   // on a pair of complete paths

  void add_reason(const std::string& reason,
                  report::EquivVerdict verdict = report::EquivVerdict::inconclusive);
};

struct Rows {
  std::vector<Row> rows{};
  std::vector<Counterexample> counterexamples{};
};

Rows rows_of(Versions& versions, const Settings& settings, cluster::Job* job);

}  // namespace heapsum::equiv
