// SPDX-License-Identifier: Apache-2.0
// The application behind `heapsum scan`: it searches the methods of a project for failures that a caller can cause.
//
//   const auto project = programs::Project::open(wanted);
//   const report::ScanFindings found = scan::scanned(*project.value(), {}, task::Clock::now());
//
// It proves nothing. With a limit on work and none on time, the result is the same on every machine and for every number of
// threads. Read next: src/commands/apps/scan/scan.cpp.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include <heapsum/apps/check/brief_scans.hpp>
#include <heapsum/apps/check/check.hpp>
#include <heapsum/findings/scan.hpp>
#include <heapsum/jvm/replay.hpp>
#include <heapsum/projects/project.hpp>
#include <heapsum/projects/target_list.hpp>
#include <heapsum/task/methods.hpp>

namespace heapsum::cluster {
class Job;
}

namespace heapsum::scan {

/// The concrete pass runs only in the sandbox, and not with Trust::off.
enum class Passes : std::uint8_t { both, concrete, symbolic };

struct Jvms;

struct Settings {
  task::Budget budget{};
  std::uint32_t jobs = 0;  // 0: one for each core, or one if there are several ranks
  jvm::Trust trust = jvm::Trust::caged;
  std::set<std::string> baseline{};  // fingerprints
  Passes passes = Passes::both;
  std::set<report::Label> shown{};  // beside bugs, the concrete pass shrinks and replays only these
  // One call at a time each.
  task::OnProgress on_progress{};
  std::function<void(const report::Defect&)> on_bug{};
  std::set<programs::Entry> methods{};  // to start in, if callers can; empty: all of the project
  std::set<programs::Entry> proved{};   // safe, so calls go on only while branches are left
  /// Gets new findings and their sources at once. A later one replaces an earlier one of its kind and source location.
  /// After each pass it gets the methods whose coverage has changed, and the laws.
  std::function<void(const report::ScanFindings&)> on_interim{};
  std::shared_ptr<Jvms> jvms{};  // that outlive the scan; null: it starts its own
  /// The caller keeps all rules for iterators and null. Otherwise it only calls next where hasNext would be true.
  bool is_careful = false;
};

/// The timeout counts from `begin`.
report::ScanFindings scanned(const programs::Project& project, const Settings& settings,
                             task::Clock::time_point begin, cluster::Job* job = nullptr);

/// Returns brief scans of the methods of a Java list, for `check`. They take a part of the budget, whose timeout counts from now.
std::unique_ptr<check::BriefScans> brief_scans_of(const programs::TargetList& list,
                                                  Settings settings);

/// Decides the laws of the project on symbolic objects, for `check --property laws`. The error is ready to print.
Result<report::CheckFindings, std::string> laws_checked(const programs::Project& project,
                                                        check::Settings settings,
                                                        const std::set<std::string>& baseline,
                                                        cluster::Job* job);

enum class JUnit : std::uint8_t { four, five };

/// Writes a test for each new bug below the folder, a class for each class of the project. Returns an error that is ready to
/// print, or nothing.
std::string write_tests(const programs::Project& project, const report::ScanFindings& found,
                        const std::string& folder, JUnit junit);

}  // namespace heapsum::scan
