// SPDX-License-Identifier: Apache-2.0
// The application behind `heapsum testgen`: every method of a class is explored, paths are chosen, each gets an input,
// and the tests are written, run, and kept if they show what they say.
//
//   const testgen::Findings made = testgen::explored(targets, settings);
//   const auto written = testgen::written(targets, made, settings);   // files
//   testgen::Summary().write(targets, made, written.value(), settings, std::cout, nullptr);
//
// Read next: src/commands/apps/testgen/method.cpp (choice), java/junit.cpp and javalite.cpp (writing).
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <ostream>
#include <string>
#include <utility>
#include <vector>

#include <heapsum/apps/testgen/test.hpp>
#include <heapsum/base/generated_files.hpp>
#include <heapsum/base/result.hpp>
#include <heapsum/java/junit.hpp>
#include <heapsum/jvm/replay.hpp>
#include <heapsum/projects/target_list.hpp>
#include <heapsum/task/methods.hpp>
#include <heapsum/task/settings.hpp>
#include <heapsum/task/task.hpp>

namespace heapsum::testgen {

/// What gets a test: each path, each branch with as few tests as can be, or each defect.
enum class Cover : std::uint8_t { paths, branches, defects };
enum class JUnit : std::uint8_t { four, five };
/// What tests of defects say: that the exception comes, and they pass; or nothing, and they fail until it is mended.
enum class Expected : std::uint8_t { exception, success };
/// What a test of Java holds the method to: what it did when the test was made, or its contract in JML. `state` is
/// the first in full: also the fields that stay null, false or 0, which objects are distinct, and the heap after an exception.
enum class Oracle : std::uint8_t { outcome, contract, state };
enum class Running : std::uint8_t { yes, no };
/// What inputs of tests are: of paths that were explored, or drawn or enumerated by somebody else.
enum class Inputs : std::uint8_t { of_paths, drawn, enumerated };

struct Settings {
  task::Settings how{};
  Cover cover = Cover::branches;
  JUnit junit = JUnit::four;
  Expected defects = Expected::exception;
  Oracle oracle = Oracle::outcome;
  Running running = Running::yes;
  Inputs inputs = Inputs::of_paths;
  jvm::Trust trust = jvm::Trust::caged;  // in a Java program whose tests are run
  task::Deadline latest{};               // for all of it; nothing: no limit
  std::string folder = "heapsum-tests";
  task::OnProgress on_progress{};  // one call at a time
  task::BoundKinds raised{};       // while they leave something out, and some branch is not taken
  /// Gets the files with the tests so far, which JUnit has not run. Each call replaces the one before; one call at a time.
  std::function<void(const std::vector<GeneratedFile>&)> on_interim{};
};

/// Of one entry method.
struct MethodTests {
  std::string entry;
  std::vector<Test> tests;
  Conditions conditions;                 // of the file of the entry
  std::set<Branch> feasible;             // what some path takes
  std::vector<std::string> reasons;      // why not every path was seen
  std::vector<std::string> unconfirmed;  // of which paths there is no test, and why
  explore::Stop stop = explore::Stop::finished;
};

/// The tests that build their inputs by calls. The tests of paths then only add what these do not reach.
struct CallTests;

bool are_calls_wanted(const programs::TargetList& list, const Settings& settings);

/// Searches within a part of the time and the work. Returns null for Javalite, where the settings or assumptions speak of paths, and
/// where the program may not or cannot run. With Running::no, the concrete machine takes the place of a JVM.
std::shared_ptr<CallTests> tests_by_calls(const programs::TargetList& list,
                                          const programs::Targets& targets,
                                          const Settings& settings);

/// Null has none.
bool has_tests(const CallTests* calls);
/// Returns the list without the methods that cannot be lowered, which can still get tests by calls. Returns nothing if there are
/// no such methods, or if the settings rule out tests by calls.
std::optional<programs::TargetList> lowerable_part(const programs::TargetList& list,
                                                   const Settings& settings,
                                                   double timeout_seconds);

/// The tests of each target of a list, in order. The bounds fit each target (task::bounds_of).
/// A target whose paths call deferred methods is replaced by one that has them.
std::vector<MethodTests> tests_on_demand(const programs::TargetList& list,
                                         programs::Targets& targets, const Settings& settings,
                                         const CallTests* calls);
/// Returns these tests in the form that `written` takes.
std::shared_ptr<CallTests> given_tests(const std::vector<java::TestMethod>& sources);

/// A test of each input that somebody else has found, of a target with these. Where the entry makes so many steps there is none.
MethodTests tests_of_inputs(const programs::Target& target,
                            const std::vector<semantics::InputHeap>& inputs,
                            std::uint64_t most_steps);

struct WrittenTests {
  std::vector<std::pair<std::string, std::size_t>> files{};  // how many tests are in each
  std::size_t generated = 0, compiled = 0, passed = 0;
  std::vector<std::string> left_out{};  // tests, and why
  std::string trouble{};  // why they were not run; empty: they were, or nobody wished it
  bool is_our_bug = false;
};

/// Tests into files: written, run, and written again without those that do not show what they say; these are taken
/// from `methods`. Errors are ready to print.
Result<WrittenTests, std::string> written(const programs::Targets& targets,
                                          std::vector<MethodTests>& methods,
                                          const Settings& settings, CallTests* calls = nullptr);

/// Writes what was done, for people. It prints each reason once, also if it writes about several classes.
class Summary {
 public:
  void write(const programs::Targets& targets, const std::vector<MethodTests>& methods,
             const WrittenTests& written, const Settings& settings, std::ostream& out,
             const CallTests* calls);

  /// Prints the new reasons of a method, and names the methods under which the others stand.
  void write_reasons(const MethodTests& method, std::ostream& out);

 private:
  std::map<std::string, std::string> first_entries_{};  // by reason
};

}  // namespace heapsum::testgen
