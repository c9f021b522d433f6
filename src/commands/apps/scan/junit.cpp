// SPDX-License-Identifier: Apache-2.0
// The bugs of a scan as JUnit tests, each of which fails until its bug is fixed.
#include <heapsum/apps/scan/scan.hpp>

#include <algorithm>
#include <filesystem>
#include <map>

#include <fmt/format.h>

#include <heapsum/base/generated_files.hpp>
#include <heapsum/drivers/laws.hpp>
#include <heapsum/java/junit.hpp>

namespace heapsum::scan {

namespace {

namespace fs = std::filesystem;

constexpr int kSecondsForLoop = 2;

java::TestMethod test_method(const report::ScanFinding& finding) {
  const report::Defect& d = finding.defect;
  const bool never_ends = d.scenario.outcome.kind == java::Outcome::Kind::never_ends;
  return {.name = fmt::format("{}_{}", finding.method == "<init>" ? "constructor" : finding.method,
                              d.fingerprint.substr(0, 8)),
          .comment = {fmt::format("{}: {}", report::shown(d.where),
                                  d.is_of_law() ? d.where.text : title(d))},
          .statements = finding.woven_calls,
          .timeout_seconds = never_ends ? kSecondsForLoop : 0};
}

constexpr std::string_view kMadeByScan =
    "Made by heapsum scan: each test fails while its bug is there. Assertions need java -ea.";

std::string test_class(const std::string& name, const std::vector<java::TestMethod>& tests,
                       JUnit junit) {
  std::string laws;
  for (const java::TestMethod& test : tests)
    for (const std::string& statement : test.statements)
      if (name.ends_with("LawTest")) laws += statement;
  return java::source_of(
      {.name = name,
       .comment = std::string(kMadeByScan),
       .version = junit == JUnit::four ? java::JUnit::four : java::JUnit::five,
       .annotation = R"(@SuppressWarnings({"rawtypes", "unchecked", "deprecation"}))",
       .tests = tests,
       .after = drivers::nested_laws(laws)});
}

}  // namespace

std::string write_tests(const programs::Project& project, const report::ScanFindings& found,
                        const std::string& folder, JUnit junit) {
  // By the class that they test, and the end of their name.
  std::map<std::pair<std::string, std::string>, std::vector<java::TestMethod>> methods;
  for (const report::ScanFinding& one : found.findings)
    if (!one.is_known && one.defect.label <= report::Label::broken_law)
      methods[{one.owner, one.defect.is_of_law() ? "LawTest" : "BugTest"}].push_back(
          test_method(one));
  std::string refusals;
  for (const auto& [key, tests] : methods) {
    const auto& [owner, suffix] = key;
    std::string name = owner + suffix;
    std::ranges::replace(name, '$', '_');
    const GeneratedFile file{fs::path(folder) / (name + ".java"), test_class(name, tests, junit),
                             "scan"};
    const std::string refusal = refusal_to_replace(file);
    if (refusal.empty()) write_generated(file);
    refusals += refusal;
    const auto subject = project.subject(owner);
    if (!subject->has_contracts()) continue;
    if (const auto woven = subject->write_woven(fs::path(folder) / "woven"); !woven)
      return refusals + woven.error();
  }
  return refusals;
}

}  // namespace heapsum::scan
