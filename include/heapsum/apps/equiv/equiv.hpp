// SPDX-License-Identifier: Apache-2.0
// The application behind `heapsum equiv`: do two versions of a program behave alike on every input heap? [S19]
//
//   const auto found = equiv::compared({.before = {.program = "old.jar"}, .after = "new.jar"}, {});
//
// A method is equivalent only if every path of both versions was explored and every pair of ends was proved alike. Anything
// else is a reason in the findings. A difference counts once both versions have been run on it. Read next:
// src/commands/apps/equiv/README.md.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <heapsum/base/result.hpp>
#include <heapsum/findings/equivalence.hpp>
#include <heapsum/java/junit.hpp>
#include <heapsum/jvm/replay.hpp>
#include <heapsum/programs/target.hpp>
#include <heapsum/projects/java_subject.hpp>
#include <heapsum/task/methods.hpp>
#include <heapsum/task/settings.hpp>

namespace heapsum::cluster {
class Job;
}

namespace heapsum::equiv {

struct Sources {
  /// The old version. Its entry, assumptions and class path apply to both.
  programs::Wanted before{};
  /// The new version. If it is empty, `before` names the new version too.
  std::string after{};
  /// If it is not empty, the old version is `before` as this Git revision has it.
  std::string revision{};
  /// The method of the new version that is compared with the entry, if it has another name.
  std::string other_entry{};
  /// The new version's further targets and class path, if they are not those of `before`.
  std::vector<std::string> after_more{};
  std::optional<std::string> after_class_path{};
};

/// result: the outcome and the result, with the new objects that it reaches.
enum class Compared : std::uint8_t { all, result };

struct Settings {
  task::Settings how{};
  task::BoundKinds raised{};      // where they leave something out
  bool is_raising_brief = false;  // for about a second of counted work
  task::BoundKinds accepted{};
  Compared compared = Compared::all;
  std::vector<std::string> ignored{};  // fields, as "C.f" or "f"
  std::size_t calls = 2;               // after the constructor, where the fields of a class differ
  bool are_calls_accepted = false;
  jvm::Trust trust = jvm::Trust::caged;
  task::OnProgress on_progress{};   // one call at a time
  bool has_second_opinion = false;  // of a JVM in the sandbox, on each pair without a difference
  /// No bound or other option that walks cannot obey restricts the inputs, so calls are part of that opinion.
  bool admits_all_calls = false;
  bool needs_calls = false;       // a difference is inconclusive unless calls reach it
  bool has_built_inputs = false;  // a class with state is compared on the states that calls build
  std::vector<std::string>
      excluded{};                 // patterns of the members whose differences do not count then
  task::Clock::duration spent{};  // of the timeout, before the first pair
  /// Gets all methods with a difference so far, first when the versions are read. One call at a time.
  std::function<void(const report::EquivFindings&)> on_interim{};
};

/// A difference in a Java method, as a test generator needs it.
struct Counterexample {
  std::shared_ptr<const programs::Target> target;  // the old version
  semantics::InputHeap input;
  std::vector<std::string> condition;
  std::optional<java::Sequence> sequence{};  // if the entry is generated
};

/// A test that passes only on the old version.
struct TestByCalls {
  std::string of{};  // the internal name of the class that it calls
  java::TestMethod source{};
};

class Versions;

struct Comparison {
  report::EquivFindings findings{};
  std::vector<Counterexample> counterexamples{};
  std::vector<TestByCalls> tests_by_calls{};  // of the differences that have no counterexample
  programs::JavaPlace before{}, after{};
  std::shared_ptr<Versions> versions{};  // owns the folders of these
};

struct Error {
  std::string message;  // ready to print
  bool is_usage = false;
};

Result<Comparison, Error> compared(const Sources& sources, const Settings& settings,
                                   cluster::Job* job = nullptr);

}  // namespace heapsum::equiv
