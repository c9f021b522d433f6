// SPDX-License-Identifier: Apache-2.0
// The application behind `heapsum check`: every method of a class is explored, each failing path is replayed, and one
// verdict says what that shows.
//
//   const auto targets = programs::list_targets(wanted, "", 60);
//   const auto found = check::judged(targets.value(), {});
//
// A defect counts once the concrete machine has met it, and for Java a virtual machine too. Everything that was left
// out is a reason in the findings. Read next: src/commands/apps/check/method.cpp.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <heapsum/base/result.hpp>
#include <heapsum/findings/check.hpp>
#include <heapsum/jvm/replay.hpp>
#include <heapsum/projects/target_list.hpp>
#include <heapsum/task/methods.hpp>
#include <heapsum/task/settings.hpp>

namespace heapsum::cluster {
class Job;
}

namespace heapsum::check {

class BriefScans;

struct Settings {
  task::Settings how{};
  /// They are raised where they leave something out, until nothing is left out or the time is over, and briefly after a defect.
  task::BoundKinds raised{};
  /// Only of Java, and for about a second of counted work a method; only a round that decides the method counts.
  bool is_raising_brief = false;
  /// With --keeps and no given bound, the brief raising is for both languages, has ten times the work, and each round counts.
  bool raises_for_keeps = false;
  bool may_merge = false;  // where a method has many paths
  /// What they leave out is no reason against a method that has no other: it is safe within its bounds.
  task::BoundKinds accepted{};
  /// What bounds leave out is tried by induction on loops and calls, with so many rounds assumed at most; none: it is not.
  std::optional<std::uint32_t> rounds = 2;
  /// For defects of methods of a Java object, a constructor and so many calls at most are looked for that lead to them; none: not.
  std::optional<std::size_t> calls{};
  jvm::Trust trust = jvm::Trust::caged;  // in a Java program whose defects are replayed
  task::OnProgress on_progress{};        // one call at a time
  std::set<semantics::OutcomeKind>
      ignored{};  // kinds of defect that end a path and are not reported
  /// Gets each defect once, as soon as it is confirmed. One call at a time.
  std::function<void(const report::Defect&)> on_defect{};
  bool has_second_opinion = false;  // of a JVM in the sandbox, on each method without a defect
  BriefScans* scans = nullptr;      // null: only `calls` searches for calls
  bool admits_all_calls =
      false;  // no option restricts the inputs, so a failure of any calls is a counterexample
  /// Only a new defect with one of these labels is a violation; unset: any defect is.
  std::optional<std::set<report::Label>> failing{};
  /// Gets defects and their sources as the findings would have them if the check ended now. A later defect replaces an earlier
  /// one of its kind and source location. One call at a time.
  std::function<void(const report::CheckFindings&)> on_interim{};
  bool has_built_inputs = false;
  bool counts_only_bugs = false;    // as the default of --inputs built
  bool excuses_refusals = false;    // as the default of --keeps
  bool is_selection = false;        // as in syntax::Keeps
  bool assumes_separation = true;   // with --keeps: no two objects of the input share a part
  bool admits_walks = false;        // with --keeps: no option replaces code or restricts the calls
  bool has_found_checkers = false;  // and no --assume-method has named them
  bool requires_contents = false;   // with --keeps: contents are part of the verdict
};

/// Sets all that --inputs built implies.
void use_built_inputs(programs::Wanted& wanted, Settings& settings);

/// What is wrong with the options for a program, ready to print.
struct Complaints {
  std::string of_program{}, of_settings{};
  std::string warnings{};
};
/// Resolves the names in the options. One that matches nothing is an error for a file or class, and a warning for a project.
/// Adds the time that this takes to the list's.
Complaints complaints(programs::TargetList& targets, const programs::Wanted& wanted,
                      const Settings& settings);

/// Targets that assume invariants of their input.
struct Second {
  programs::TargetList targets;
  std::vector<std::size_t> instead_of;  // by target: the method that it is
  std::vector<report::FoundInvariants> invariants;
};
/// From what was found of each target, those to look at instead, which were not safe. Or why there are none, for people.
using Again = std::function<Result<Second, std::string>(const std::vector<report::MethodCheck>&)>;

/// One verdict on all targets, which are made when their turn comes. Fails, ready to print, if one cannot be made, except in a
/// project. A --scope of a class that a target lacks is ignored. The ranks of `job` share the first round, in which nothing is
/// assumed. Except for a project, `for_page` gets the first target and those with defects.
Result<report::CheckFindings, std::string> judged(const programs::TargetList& targets,
                                                  const Settings& settings,
                                                  const std::vector<Again>& assuming = {},
                                                  cluster::Job* job = nullptr,
                                                  programs::Targets* for_page = nullptr);

}  // namespace heapsum::check
