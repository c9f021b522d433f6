// SPDX-License-Identifier: Apache-2.0
// What `heapsum scan` found and covered, as plain data, and its writers.
#pragma once

#include <cstdint>
#include <map>
#include <ostream>
#include <set>
#include <string>
#include <vector>

#include <heapsum/base/result.hpp>
#include <heapsum/findings/check.hpp>

namespace heapsum::report {

struct ScanFinding {
  Defect defect;               // with a label and a fingerprint
  std::string owner{};         // the internal name of the class whose method is called
  std::string method{};        // its name
  bool is_known = false;       // the baseline has it
  std::string group{};         // findings with one cause share it
  std::size_t input_rank = 0;  // higher for an input that is less like those that people write
  bool needs_particular_values = false;  // ordinary ones did not reproduce it
  /// The calls of its test, which check the JML contracts. Those of the defect are as people write them.
  std::vector<std::string> woven_calls{};
};

struct ScannedMethod {
  std::string entry, descriptor;  // "p.C.m" and "(I)V"
  bool is_public = false;
  bool is_tried = false;     // the limits left time for it
  bool is_called = false;    // a path through it ends, on an input that calls have built
  bool is_complete = false;  // a path through it ends, on any input
  std::string obstacle{};    // why one of the two is false, if that is known
  bool operator==(const ScannedMethod&) const = default;
};

/// The search of the states that the public calls of a linked class build.
struct ScannedStates {
  std::string of;           // "p.C"
  std::uint32_t nodes = 0;  // as in StateSearch
  std::uint64_t states = 0;
  std::string open{};                  // why it does not show that no calls fail; empty: it does
  std::vector<std::string> trusted{};  // the names of facts
};

/// A method such as isValid, which may test the invariant of its class or be an ordinary query.
struct PossibleChecker {
  std::string entry, file;  // "p.C.isValid", and the argument for `check`
};

struct ScanFindings {
  std::string tool_version{}, solver_version{};
  std::string file{};
  std::map<std::string, SourceFile> sources{};  // by PlaceInSource::file
  std::vector<ScanFinding> findings{};          // by source location
  std::vector<ScannedMethod> methods{};
  std::size_t suppressed = 0;   // bugs that the sources silence
  std::size_t unconfirmed = 0;  // failures of calls that a JVM did not reproduce
  std::string stop{};           // the limit that ended the scan; empty: none did
  std::string trouble{};        // why some calls were not tried; empty: all were
  bool has_jvm_failed =
      false;  // the trouble is a JVM that could not run, so the scan is inconclusive
  std::vector<std::pair<std::string, std::string>>
      unread{};  // parts of the target, each with the reason
  double seconds = 0;
  std::size_t laws = 0;                      // that apply to the classes
  std::vector<std::string> untested_laws{};  // each with the reason
  std::vector<ScannedStates> states{};
  std::vector<std::string> time_limits{};  // that have cut runs on a JVM, as sentences
  bool has_ended_abruptly = false;         // the trouble is a crash, a kill or the watchdog
  std::vector<PossibleChecker> possible_checkers{};

  /// Leaves out those of the baseline.
  [[nodiscard]] std::size_t count(Label label) const;
};

struct ScanStyle {
  std::set<Label> shown{Label::bug};
  bool color = false;
  bool verbose = false;  // the methods that were not covered
};

void write_text(const ScanFindings& findings, const ScanStyle& style, std::ostream& out);
/// One object, schema: docs/scan.schema.json.
void write_json(const ScanFindings& findings, const ScanStyle& style, std::ostream& out);
void write_sarif(const ScanFindings& findings, const ScanStyle& style, std::ostream& out);

/// Writes the findings with the shown labels, known or new, as a baseline.
void write_baseline(const ScanFindings& findings, const ScanStyle& style, std::ostream& out);
/// Returns the fingerprints. The error is ready to print.
Result<std::set<std::string>, std::string> read_baseline(const std::string& file);

}  // namespace heapsum::report
