// SPDX-License-Identifier: Apache-2.0
// The findings of `heapsum equiv` as plain data, and their writers.
#pragma once

#include <cstdint>
#include <ostream>
#include <string>
#include <vector>

#include <heapsum/findings/grounds.hpp>
#include <heapsum/findings/state_search.hpp>
#include <heapsum/java/scenario.hpp>
#include <heapsum/report/findings.hpp>

namespace heapsum::report {

/// The verdict on several methods is the greatest of theirs.
enum class EquivVerdict : std::uint8_t { equivalent, within_bounds, inconclusive, different };

/// The end of one version's run on a counterexample.
struct VersionEnd {
  std::string outcome{};  // "returns 3", "throws NullPointerException"
  std::string value{};    // at the first place where the versions differ
  HeapPicture heap{};
};

/// An input on which the versions differ. Both have been run on it.
struct VersionDifference {
  std::string call{};                    // "Bank.move(from, to, n) with to = from, n = 1"
  std::vector<std::string> condition{};  // under which the versions differ on every input
  std::string place{};                   // "this.head.value", "result", "outcome"
  HeapLiteral input{};
  HeapPicture start{};
  VersionEnd before{}, after{};
  bool is_likely_fix = false;  // only the old version fails
  std::string replayed_on{};
  java::Scenario scenario{};  // of Java only: the run of the old version

  /// The Java input has state in the objects of the program, or static state.
  [[nodiscard]] bool sets_fields() const;
};

/// lockstep: both bodies perform the same operations. callees: the body is unchanged. In both, all changed callees are equivalent.
enum class EquivProof : std::uint8_t { paths, lockstep, callees };

struct MethodEquivalence {
  std::string entry{};    // "C.m"
  PlaceInSource where{};  // in the new version, with a path; no file if it is not known
  EquivVerdict verdict = EquivVerdict::equivalent;
  std::vector<std::string> reasons{};  // one sentence for each thing that was left out
  Options options{};                   // without a mode: nothing was explored
  std::uint64_t pairs = 0;             // of paths whose ends were compared
  std::vector<VersionDifference> differences{};
  EquivProof proof = EquivProof::paths;
  std::optional<StateSearch> states{};  // of --inputs built, whose row stands for a class
};

/// A file with JUnit tests of differences.
struct DifferenceTests {
  std::string file{}, text{};
  std::string remark{};  // on what running them showed
};

struct EquivFindings {
  std::string tool_version{}, solver_version{};
  std::string before{}, after{};  // the versions, as the user named them
  EquivVerdict verdict = EquivVerdict::equivalent;
  std::vector<MethodEquivalence> methods{};
  std::vector<std::string> added{}, removed{};  // methods
  std::vector<std::string> notes{};             // sentences on what is compared
  Grounds grounds{};
  std::vector<DifferenceTests> tests{};
  double seconds = 0;
  std::size_t edits = 0;  // the changed methods of Java, by which the text chooses its length
  bool suits_built_inputs = false;  // a hint recommends that option
  std::string warning{};  // a note that the text begins with: why no call has reached the edit
};

const char* word(EquivVerdict verdict);
/// Returns "this.size: 3 → 4".
std::string headline(const VersionDifference& difference);

struct EquivStyle {
  bool color = false;
  bool verbose = false;  // each difference, each row, and long conditions in full
};
void write_text(const VersionDifference& difference, const EquivStyle& style, std::ostream& out);
void write_text(const EquivFindings& findings, const EquivStyle& style, std::ostream& out);
/// Writes one object by docs/equiv.schema.json.
void write_json(const EquivFindings& findings, std::ostream& out);
/// Writes SARIF 2.1.0 with a result for each difference.
void write_sarif(const EquivFindings& findings, std::ostream& out);
/// Writes a test case for each method.
void write_junit_xml(const EquivFindings& findings, std::ostream& out);
/// Writes one digraph. Each difference is a cluster with the input and both final heaps.
void write_dot(const EquivFindings& findings, std::ostream& out);
/// Writes a page without scripts that has the verdicts, the pictures and the tests.
void write_html(const EquivFindings& findings, std::ostream& out);

}  // namespace heapsum::report
