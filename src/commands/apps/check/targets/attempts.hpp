// SPDX-License-Identifier: Apache-2.0
// One search of a method: lower it, explore it, and repeat with more code while its paths end at code that was deferred.
#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <string>

#include <heapsum/apps/check/check.hpp>

#include "attempt/request.hpp"
#include "bounds/proof_work.hpp"
#include "interim.hpp"
#include "keeping/ownership/ownership.hpp"
#include "keeping/ownership/unselected.hpp"
#include "supply.hpp"

namespace heapsum::check {

/// A later search takes the place of an earlier one, and inherits its failures. A result for all inputs stays if the later search
/// ran out of time, and raised no new doubt.
void go_on_with(CheckedMethod later, CheckedMethod& kept);

/// Several threads may use it, each with another method.
class Attempts {
 public:
  struct Replays {
    jvm::Machine* machine;  // null: nothing is replayed on a JVM
    task::Deadline end;     // of the check; replays get a little longer
  };

  Attempts(Supply& targets, const Settings& settings, Replays replays, task::Reporter& reporter);

  /// With --keeps, the proofs may go on until `end_of_proofs`.
  CheckedMethod searched(std::size_t at, task::Settings how, task::Deadline deadline, Beyond beyond,
                         Effort induction = Effort::full, Deadline end_of_proofs = {});
  /// The deadline has passed, or the check was interrupted or has failed.
  [[nodiscard]] bool is_over(task::Deadline deadline) const;
  [[nodiscard]] bool has_ended() const { return is_over(end_); }
  /// Passes the new defects of a method to Settings::on_defect and Settings::on_interim.
  void announce(std::size_t at, const programs::Target& target,
                const std::vector<report::Defect>& found);
  [[nodiscard]] Interim& interim() { return interim_; }

 private:
  /// What the earlier searches of a method have shown it to need.
  struct Needs {
    bool runs_invariant = false;            // since unfolding has left a path undecided
    std::optional<bool> has_built_input{};  // a constructor builds a valid one
  };

  CheckedMethod adapted(std::size_t at, const programs::Target& target, task::Settings how,
                        task::Deadline deadline, Beyond beyond, Effort induction,
                        Deadline end_of_proofs);
  CheckedMethod once(std::size_t at, const programs::Target& target, task::Settings how,
                     task::Deadline deadline, const Beyond& beyond, Effort induction,
                     Deadline end_of_proofs);
  void add_ownership(std::size_t at, const task::Task& task, CheckedMethod& checked);
  [[nodiscard]] CheckedMethod not_begun(std::size_t at) const;
  std::shared_ptr<jvm::Machine> machine_of(const programs::Target& target);

  Supply& targets_;
  const Settings& settings_;
  task::Reporter& reporter_;
  task::Deadline end_;
  Java java_;
  Interim interim_{targets_.list(), settings_};
  UnselectedMethods unselected_{targets_.list(), settings_, end_};
  std::mutex mutex_;                     // for what follows
  std::string other_class_path_;         // of the last source with contracts in a project
  std::shared_ptr<jvm::Machine> other_;  // and its JVM
  std::set<std::string> announced_;
  std::map<std::size_t, Needs> needs_;
  std::map<std::size_t, std::optional<OwnershipVerdict>> ownership_;  // by method
};

}  // namespace heapsum::check
