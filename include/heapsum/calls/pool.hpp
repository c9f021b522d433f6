// SPDX-License-Identifier: Apache-2.0
// A pool of call sequences for one class. The planner of drivers writes them, chance and the solver choose their values,
// and a JVM says which goals they meet. A sequence joins the pool if it meets a new goal.
//
// A deterministic program gets the same pool for the same requests. One thread at a time may use it.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include <heapsum/calls/branches.hpp>
#include <heapsum/calls/samples.hpp>
#include <heapsum/calls/schedule.hpp>
#include <heapsum/drivers/drivers.hpp>
#include <heapsum/java/junit.hpp>
#include <heapsum/jvm/fuzzer.hpp>
#include <heapsum/jvm/orders.hpp>
#include <heapsum/projects/project.hpp>
#include <heapsum/task/task.hpp>

namespace heapsum::calls {

struct Sequence {
  programs::Entry entry{};
  drivers::DriverWish wish{};  // its values are given
  drivers::Driver driver{};
  std::vector<drivers::JavaStatement> statements{};
  callers::Calls calls{};  // the statements as data
  Goals shown{};  // the branches and writes that its results depend on, after Pool::find_effects
  std::optional<jvm::Walk> walk{};  // in place of the wish and the driver
};

class Pool;

/// Values that matter to the class, such as those of a counterexample.
struct Hints {
  jvm::Strings strings{};
  std::set<std::int64_t> numbers{};
};

/// The kind of sequences that a command wants.
struct Sampling {
  bool has_null = false;  // in the rounds that have it
  std::size_t spare = 0;  // as in jvm::Campaign, and so is the next
  bool has_alternatives = false;
  /// The pool of another version, turned to the same class. It repeats the runs, and some that end differently join this pool.
  Pool* rival = nullptr;
  Hints hints{};
};

/// What the samples of a method showed on the rival, private state included.
struct Divergence {
  bool has_equal_start = false;  // in some sample, the earlier calls built the same objects
  bool is_own = false;           // such a sample ended differently
  bool is_in_state = false;      // some sample left other objects
};

/// By sequence. One that cannot run, or that ends differently from run to run, has none.
using Runs = std::vector<std::optional<jvm::TestRun>>;

class Pool {
 public:
  /// `trust` is not off.
  Pool(callers::Api& api, const programs::JavaPlace& place, jvm::Trust trust);

  /// Empties the pool, and measures this class and its nested classes from now on.
  void turn_to(const std::string& of_class);
  /// Searches for sequences that end in the method. Returns the work.
  task::Work extend(const programs::Entry& entry, const Round& round, const Sampling& sampling,
                    const cage::Patience& patience);
  /// Notes the branches and writes that each sequence shows, and adds the alternatives that show further ones. It ends the search.
  void find_effects(const cage::Patience& patience);

  /// Adds the walks that take further branches or show further faults, as sequences of these entries. Returns the work.
  task::Work walk_for_tests(const std::vector<programs::Entry>& entries, task::Work work,
                            const cage::Patience& patience);
  /// Returns walks that do not join the pool.
  jvm::Fuzzed walk(const jvm::WalkWish& wish, const cage::Patience& patience) {
    return fuzzer_.walk(wish, patience);
  }
  /// Returns what several runs of a sequence in varied surroundings have in common, and leaves the walks as they are.
  std::optional<jvm::TestRun> varied_run(const Sequence& sequence, const cage::Patience& patience);

  [[nodiscard]] const std::vector<Sequence>& sequences() const { return sequences_; }
  [[nodiscard]] const Goals& goals() const { return goals_; }
  [[nodiscard]] const Branches& branches() const { return branches_; }
  /// The method has not returned yet, or may lead to a branch or a handler that no sequence takes.
  [[nodiscard]] bool is_open(const programs::Entry& entry) const;
  [[nodiscard]] Divergence divergence(const programs::Entry& entry) const;
  /// Says why no JVM can run; empty if one can.
  [[nodiscard]] const std::string& trouble() const { return trouble_; }

  /// Returns the sequence of a wish whose values are given. It does not join the pool.
  [[nodiscard]] std::optional<Sequence> sequence_of(const drivers::DriverWish& wish) const;
  /// Runs each sequence once, with fresh static fields before the first. They may come from the pool of another version.
  Runs run(const std::vector<Sequence>& all, const cage::Patience& patience);
  /// Runs them several times, in other orders and on another JVM. Returns what all runs have in common.
  Runs stable_runs(const std::vector<Sequence>& all, const cage::Patience& patience);
  /// Runs those from `first` on once on each JVM, and leaves the search as it is. Returns what both runs have in common.
  Runs brief_runs(std::size_t first, const cage::Patience& patience);

 private:
  /// A sample of the orders of Set.of and Map.of would miss a rare one. So a run that has iterated over such sets, of these sizes,
  /// keeps only what all their orders have in common.
  Runs in_all_orders(const std::vector<Sequence>& all, Runs runs,
                     const std::vector<jvm::IteratedTables>& iterated,
                     const cage::Patience& patience);

  struct Method {
    Samples samples{};
    Goals goals{};
    Divergence divergence{};
  };

  task::Work draw(const programs::Entry& entry, const Round& round, const Sampling& sampling,
                  const cage::Patience& patience);
  task::Work solve(drivers::DriverWish wish, task::Work work, const cage::Patience& patience);
  void add(drivers::DriverWish wish, const jvm::Fuzzed& fuzzed);
  void add_differing(drivers::DriverWish wish, const std::vector<jvm::TestRun>& own,
                     const std::vector<jvm::TestRun>& others);
  Goals shown_by(const Sequence& sequence, const cage::Patience& patience);
  Sequence shortened(Sequence sequence, const Goals& wanted, const cage::Patience& patience);

  callers::Api& api_;
  programs::JavaPlace place_;
  cage::Scratch folder_;
  drivers::Drivers drivers_;
  jvm::Fuzzer fuzzer_, other_;
  std::string class_{}, trouble_{};
  Branches branches_{};
  std::map<programs::Entry, Method> methods_{};
  StringCorpus strings_{};
  std::vector<Sequence> sequences_{};
  std::vector<std::pair<drivers::DriverWish, Goals>>
      alternatives_{};  // with their jumps and writes
  Goals goals_{};
};

/// The values of the driver are given.
Sequence sequence_of(programs::Entry entry, drivers::DriverWish wish,
                     const drivers::Driver& driver);
/// Returns how many statements have run, with the one that throws.
std::size_t statements_run(const Sequence& sequence, const jvm::TestRun& run);
/// Returns the calls of the first statements, with the outcomes that they had in the run.
callers::Calls calls_in(const Sequence& sequence, std::size_t statements, const jvm::TestRun& run);
/// Returns "p/C.m(I)V".
std::string goal_of(const programs::Entry& entry);
/// Returns the constructors and methods that callers can use in the class and its nested classes, inherited ones too.
std::vector<programs::Entry> entries_of(callers::Api& api, const std::string& of_class);
/// What an exception of the tested call does to the test.
enum class Thrown : std::uint8_t { is_expected, fails };
/// Writes the statements of a sequence with the assertions that its run allows.
java::TestMethod asserting(const Sequence& sequence, const jvm::TestRun& run, callers::Api& api,
                           Thrown exception);
/// Returns a number, a string or null as a Java literal; nothing if only its existence is known.
std::optional<std::string> literal_of(const jvm::Seen& seen);

}  // namespace heapsum::calls
