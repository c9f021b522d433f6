// SPDX-License-Identifier: Apache-2.0
// The concrete pass: drivers run on a JVM in the sandbox. A failure that is to be shown is shrunk, and replayed alone.
#pragma once

#include <set>

#include <heapsum/jvm/fuzzer.hpp>

#include "methods.hpp"
#include "search.hpp"

namespace heapsum::scan {

struct ConcreteContext {
  const Group& group;
  const drivers::Drivers& drivers;
  const Collection& collection;
  const std::set<report::Label>& shown;
  jvm::Fuzzer& fuzzer;
};

/// The attempt has the deadline, and the JVM for the replays.
Found run_concretely(const ConcreteContext& context, const Search& search,
                     const check::Attempt& attempt);

bool is_of_environment(const jvm::FailedRun& run);
/// Returns the progress of a goal after a campaign with this work.
Reached reached_by(Goal goal, const jvm::Fuzzed& fuzzed, task::Work work);
/// No further campaign can run. Notes the reason, unless it is the time.
bool is_last(const jvm::Fuzzed& fuzzed, Found& found);
/// Runs a driver whose values are given, with fresh static fields and real identity hash codes.
jvm::Ending replayed_alone(const drivers::Drivers& drivers, const drivers::Driver& driver,
                           std::chrono::milliseconds at_most, const check::Attempt& attempt);
/// The same calls, and those near them, do not fail there with numbers from 1 to 8 and long arrays.
bool needs_particular_values(const ConcreteContext& context, drivers::DriverWish wish,
                             const Failed& failed, const cage::Patience& patience);

}  // namespace heapsum::scan
