// SPDX-License-Identifier: Apache-2.0
// A difference counts once both versions have been run on its input: by the concrete machine, and for Java by a JVM.
#pragma once

#include <memory>
#include <mutex>
#include <string>

#include <heapsum/report/describe.hpp>
#include <heapsum/task/desk.hpp>

#include "heaps/matching.hpp"
#include "runs.hpp"

namespace heapsum::equiv {

/// A JVM for each version. They start when they are first used.
class Jvms {
 public:
  Jvms(const programs::JavaPlace& before, const programs::JavaPlace& after,
       const Settings& settings);
  /// Any thread may call it.
  jvm::Ending run(const Pair& pair, Side side, const java::Scenario& scenario,
                  const jvm::Observed& observed);

 private:
  std::string before_path_, after_path_;
  jvm::Machine before_, after_;
  const std::atomic<bool>* cancel_;
  std::mutex one_at_a_time_{};
};

/// The parts of one exploration of a pair.
struct Workplace {
  const Programs& programs;
  const Settings& settings;
  task::Desk& desk;
  report::DescribedPlaces& places;
  Schema& schema;
  Jvms* jvms;  // null: there are none
};

/// The runs return, or throw the same class.
bool have_same_outcome(const Pair& pair, const semantics::Outcome& a, const semantics::Outcome& b);

/// Returns the conjuncts of an ended state's path and of `when`, which the model satisfies. Aliases and nulls that
/// `when` needs are conjuncts of their own.
std::vector<std::string> condition_of(const Workplace& at, semantics::Config ended, Formula when,
                                      const guard::ModelPtr& model);

/// Runs both versions on the input. Returns their difference without its condition, or why none shows.
Result<report::VersionDifference, std::string> confirmed(const Workplace& at,
                                                         const semantics::InputHeap& input,
                                                         std::uint64_t most_steps);

}  // namespace heapsum::equiv
