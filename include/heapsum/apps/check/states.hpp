// SPDX-License-Identifier: Apache-2.0
// Runs the search of states (src/commands/closure) for `check` and `scan`, with their labels and their replays.
#pragma once

#include <heapsum/apps/check/attempt.hpp>
#include <heapsum/blame/labels.hpp>
#include <heapsum/cage/temporary_folder.hpp>
#include <heapsum/closure/closure.hpp>
#include <heapsum/jvm/fuzzer.hpp>

namespace heapsum::check {

/// The search knows neither contracts nor --unknown.
bool states_apply_to(const programs::Project& project, const std::string& owner);

class StateSearcher {
 public:
  /// The attempt gives the budget, the JVM and the libraries.
  StateSearcher(const programs::Project& project, const blame::Labeller& labeller,
                callers::Access access, Attempt attempt);

  callers::Api& api() { return api_; }
  [[nodiscard]] bool applies_to(const std::string& owner) const;
  /// Returns the class whose public calls run the methods of this one. A linked class stands for those inside it.
  std::string structure_of(const std::string& owner);
  /// Sets the budget and the replays of the request, and its blame unless it has one.
  closure::Evidence search(closure::Request request, task::Deadline end);
  [[nodiscard]] closure::Blame blame(const report::Cause& cause) const;
  /// For closure::Request::example.
  closure::Replayed example(const drivers::Driver& driver, const closure::Site& site);
  /// Returns a failure that only a JVM has run, with its kind, line and cause.
  [[nodiscard]] report::Defect defect_of(const jvm::FailedRun& run) const;
  /// Makes the defect a failure of the invariant with this name, which begins at the site.
  void blame_invariant(report::Defect& d, const closure::Site& site, const std::string& invariant);

 private:
  [[nodiscard]] report::Label label(const report::Cause& cause) const;
  closure::Replayed replayed(closure::Aim aim, const drivers::Driver& driver,
                             const closure::Reached& failure, const drivers::Callable& last);

  const programs::Project& project_;
  const blame::Labeller& labeller_;
  callers::Api api_;
  Attempt attempt_;
  std::optional<cage::Scratch> scratch_{};  // of the drivers, if there is no JVM
  std::string folder_{};
};

}  // namespace heapsum::check
