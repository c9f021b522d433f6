// SPDX-License-Identifier: Apache-2.0
// The bugs of a scan as JUnit tests, each of which fails until its bug is fixed.
#include <heapsum/apps/scan/scan.hpp>

#include <algorithm>
#include <filesystem>
#include <map>

#include <fmt/format.h>

#include <heapsum/base/files.hpp>
#include <heapsum/java/junit.hpp>
#include <heapsum/programs/laws.hpp>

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
          .statements = d.scenario.statements,
          .timeout_seconds = never_ends ? kSecondsForLoop : 0};
}

constexpr std::string_view kMadeByScan =
    "Made by heapsum scan: each test fails while its bug is there. Assertions need java -ea.";

std::string test_class(const std::string& name, const std::vector<java::TestMethod>& tests,
                       JUnit junit) {
  std::string laws;
  for (const java::TestMethod& test : tests)
    if (name.ends_with("LawTest")) laws += test.statements.back();
  return java::source_of(
      {.name = name,
       .comment = std::string(kMadeByScan),
       .version = junit == JUnit::four ? java::JUnit::four : java::JUnit::five,
       .annotation = R"(@SuppressWarnings({"rawtypes", "unchecked", "deprecation"}))",
       .tests = tests,
       .after = programs::nested_laws(laws)});
}

constexpr std::string_view kSeal =
    "// heapsum scan replaces this file unless it is edited. Checksum: ";

/// Appends the FNV-1a hash of the text.
std::string sealed(const std::string& text) {
  std::uint64_t hash = 0xcbf29ce484222325;
  for (const char c : text) hash = (hash ^ static_cast<unsigned char>(c)) * 0x100000001b3;
  return fmt::format("{}{}{:016x}\n", text, kSeal, hash);
}

/// Writing `text` to the file loses nothing that a user wrote.
bool is_replaceable(const fs::path& file, const std::string& text) {
  if (std::error_code missing; !fs::is_regular_file(file, missing)) return true;
  const auto old = read_file(file);
  return old && (old.value() == text ||
                 old.value() == sealed(old.value().substr(0, old.value().rfind(kSeal))));
}

/// Generated tests without a checksum may have been edited, so they get a free name beside the file. Returns false for
/// any other file.
bool keep_unsealed(const fs::path& file) {
  const auto old = read_file(file);
  if (!old || old.value().find(kMadeByScan) == std::string::npos ||
      old.value().find(kSeal) != std::string::npos)
    return false;
  std::string kept = file.string() + ".old";
  std::error_code failed;
  for (int n = 2; fs::exists(fs::symlink_status(kept, failed)); ++n)
    kept = fmt::format("{}.old{}", file.string(), n);
  if (!fs::copy_file(file, kept, failed)) throw WriteFailure(kept, failed.message());
  fmt::print(stderr,
             "heapsum: warning: {} has no checksum and may have been edited; it is kept as {}\n",
             file.string(), kept);
  return true;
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
    const fs::path file = fs::path(folder) / (name + ".java");
    const std::string source = test_class(name, tests, junit);
    if (is_replaceable(file, source) || keep_unsealed(file))
      write_file(file, sealed(source));
    else
      refusals += fmt::format(
          "heapsum: error: {} is not overwritten: it was edited, or scan did not generate it\n"
          "  hint: move it, or choose another folder with -o DIR\n",
          file.string());
    const auto subject = project.subject(owner);
    if (!subject->has_contracts()) continue;
    if (const auto woven = subject->write_woven(fs::path(folder) / "woven"); !woven)
      return refusals + woven.error();
  }
  return refusals;
}

}  // namespace heapsum::scan
