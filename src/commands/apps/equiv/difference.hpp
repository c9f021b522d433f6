// SPDX-License-Identifier: Apache-2.0
// A difference counts once both versions have been run on its input: by the concrete machine, and for Java by a JVM.
#pragma once

#include <memory>
#include <mutex>
#include <string>

#include <heapsum/naming/named_places.hpp>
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
  /// The same on one JVM for both versions, so that they share whatever differs from one JVM to the next.
  jvm::Ending run_beside(const Pair& pair, Side side, const java::Scenario& scenario,
                         const jvm::Observed& observed);

 private:
  jvm::Ending run_on(jvm::Machine& machine, const std::string& path, const std::string& call);

  std::string before_path_, after_path_;
  jvm::Machine before_, after_;
  Budget budget_;
  std::mutex one_at_a_time_{};
};

/// The parts of one exploration of a pair.
struct Workplace {
  const Programs& programs;
  const Settings& settings;
  task::Desk& desk;
  report::NamedPlaces& places;
  Schema& schema;
  Jvms* jvms;  // null: there are none
};

const lower::JavaNames& names_of(const Pair& pair, Side side);
/// Returns the state that the JVMs are to describe.
jvm::Observed observed_state(const Pair& pair, const Settings& settings);

/// The runs return, or throw the same class.
bool have_same_outcome(const Pair& pair, const semantics::Outcome& a, const semantics::Outcome& b);

/// Returns the conjuncts of an ended state's path and of `when`, which the model satisfies. Aliases and nulls that
/// `when` needs are conjuncts of their own.
std::vector<std::string> condition_of(const Workplace& at, semantics::Config ended, Formula when,
                                      const guard::ModelPtr& model);

struct Difference {
  report::VersionDifference shown;
  PrivateState state;
  bool is_of_jvm_alone = false;
};

/// Runs both versions on the input. Returns their difference without its condition, or why none shows.
Result<Difference, std::string> confirmed(const Workplace& at, const semantics::InputHeap& input,
                                          std::uint64_t most_steps);

/// Describes a difference that only a JVM has shown, from its two endings.
Difference shown_by_jvm(const Workplace& at, const semantics::InputHeap& input,
                        const jvm::Ending& was, const jvm::Ending& now);

}  // namespace heapsum::equiv
