// SPDX-License-Identifier: Apache-2.0
// heapsum scan: its labels, its tests, its baseline, and the workflow of docs/ci.md on a project with seeded bugs.
#include <filesystem>
#include <map>
#include <regex>
#include <set>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "java/java_tests.hpp"
#include "json_schema.hpp"

namespace heapsum::testing::scan_test {
namespace {

namespace fs = std::filesystem;
using nlohmann::json;
using Labels = std::map<int, std::string>;  // by line

constexpr const char* kCases = "proofs-tests/java/scan/cases";
constexpr const char* kDepot = "proofs-tests/java/scan/depot";

json scanned(const std::string& words, int exit_code) {
  const ToolRun run = shell("heapsum scan --max-work 40000000 --format json " + words);
  EXPECT_EQ(run.exit_code, exit_code) << run.err << run.out;
  return json::parse(run.out);
}

std::vector<json> findings_in(const json& found, const std::string& file,
                              const std::string& label) {
  std::vector<json> all;
  for (const json& f : found["findings"])
    if (f["where"]["file"] == file && f["label"] == label) all.push_back(f);
  return all;
}

/// The comments of Labelled.java.
Labels expected_labels(bool has_source) {
  const std::regex comment("// (bug|rejected argument|null argument|unreached state)");
  const std::regex in_jar("jar: ([a-z ]+)$");
  Labels all;
  int number = 0;
  for (const std::string& line : lines_of(content(root() / kCases / "Labelled.java"))) {
    ++number;
    std::smatch said;
    if ((!has_source && std::regex_search(line, said, in_jar)) ||
        std::regex_search(line, said, comment))
      all[number] = said[1];
  }
  return all;
}

/// Each array argument may also be null, so that label counts only where a line has no other.
Labels labels_in(const json& found) {
  Labels all;
  for (const char* label : {"bug", "rejected argument", "unreached state", "null argument"})
    for (const json& f : findings_in(found, "Labelled.java", label))
      all.emplace(f["where"]["line"].get<int>(), label);
  return all;
}

/// The one bug of a file, as its line, kind and statements.
std::string bug_in(const json& found, const std::string& file) {
  std::string all;
  for (const json& f : findings_in(found, file, "bug")) {
    all += fmt::format("{}: {}:", f["where"]["line"].get<int>(),
                       f.value("exception", f["kind"].get<std::string>()));
    for (const json& line : f["java"]) all += " " + line.get<std::string>();
  }
  return all;
}

TEST(Scan, SortsTheFailuresOfTheCasesAndWritesATestThatFailsForEachBug) {
  HS_NEEDS_JUNIT();
  const ScratchFolder folder;
  const json found = scanned(fmt::format("{} --show all -o {}", kCases, folder.path("tests")), 10);
  EXPECT_EQ(JsonSchema("scan.schema.json").complaint(found), "");
  EXPECT_EQ(labels_in(found), expected_labels(true));
  EXPECT_EQ(found["counts"]["suppressed"], 2);
  EXPECT_EQ(bug_in(found, "Checked.java"), "");
  EXPECT_EQ(findings_in(found, "Checked.java", "rejected argument").size(), 3U);
  EXPECT_EQ(bug_in(found, "Pile.java"), "");
  EXPECT_FALSE(findings_in(found, "Pile.java", "unreached state").empty());
  EXPECT_EQ(bug_in(found, "Cycle.java"),
            "9: StackOverflowError: Cycle.Room room = new Cycle.Room(); room.doors.add(room); "
            "Cycle.count(room);");
  EXPECT_EQ(bug_in(found, "Forever.java"), "5: endless loop: Forever.ones(-1);");
  EXPECT_EQ(bug_in(found, "Hidden.java"),
            "6: null dereference: Hidden.Cell cell = new Hidden.Cell(); Hidden.Cell cell2 = new "
            "Hidden.Cell(); cell.next = cell2; Hidden.pairs(cell);");
  EXPECT_EQ(bug_in(found, "shop/Price.java"), "3: division by zero: Price.each(0, 0);");
  EXPECT_EQ(bug_in(found, "Account.java"),
            "6: postcondition failure: Account account = new Account(); account.deposit(7);");

  const std::string path =
      "tests/woven:classes:/usr/share/java/junit4.jar:/usr/share/java/hamcrest.jar";
  const ToolRun run =
      shell(fmt::format("cases=$PWD/{}; cd {} && {} -d classes -cp {} -sourcepath $cases "
                        "-Xprefer:newer $(find tests -name '*Test.java') && "
                        "{} -ea -cp {} org.junit.runner.JUnitCore $(find tests -name '*Test.java' "
                        "-printf '%P\\n' | sed 's/.java$//; s|/|.|g')",
                        kCases, folder.path(), jdk_tool("javac"), path, jdk_tool("java"), path));
  const int bugs = found["counts"]["bug"];
  EXPECT_TRUE(says(run, fmt::format("Tests run: {0},  Failures: {0}", bugs))) << run.out << run.err;
}

TEST(Scan, TakesMoreFailuresForRejectionsInAJar) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const ToolRun built = shell(
      fmt::format("{} -g -d {} {}/Labelled.java && cd {} && python3 -m zipfile -c ../a.jar *.class",
                  jdk_tool("javac"), folder.path("classes"), kCases, folder.path("classes")));
  ASSERT_EQ(built.exit_code, 0) << built.err;
  EXPECT_EQ(labels_in(scanned(folder.path("a.jar") + " --show all --fail-on none", 0)),
            expected_labels(false));
  EXPECT_EQ(scanned(folder.path("a.jar") + " --include Ring.initial --search symbolic",
                    10)["counts"]["bug"],
            1);
}

TEST(Scan, ABaselineSurvivesMovedLinesAndLetsOnlyNewBugsFail) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const std::string old_method = "  static int old(int[] a) { return a[0]; }\n";
  const std::string file = folder.write("T.java", "class T {\n" + old_method + "}\n");
  const std::string known = folder.path("known.json");
  EXPECT_EQ(
      scanned(fmt::format("{} --replay off --write-baseline {}", file, known), 0)["counts"]["bug"],
      1);
  folder.write("T.java",
               "class T {\n\n  static int young(int[] a) { return a[0]; }\n" + old_method + "}\n");
  folder.write("known.json",
               "\xEF\xBB\xBF" + std::regex_replace(content(known), std::regex("\n"), "\r\n"));
  const json found = scanned(fmt::format("{} --replay off --baseline {}", file, known), 10);
  EXPECT_EQ(found["counts"]["known"], 1);
  ASSERT_EQ(found["findings"].size(), 1U);
  EXPECT_EQ(found["findings"][0]["entry"], "T.young");
}

TEST(Scan, RefusesWhatItCannotRead) {
  const std::map<std::string, std::string> baselines{
      {"{\n\"findings\" {}}", ":2: error: this is not valid JSON"},
      {"[]", "is not a baseline"},
      {R"({"heapsum_baseline": 1})", "is not an object"},
      {R"({"heapsum_baseline": 2, "findings": {}})", "has version 2"}};
  for (const auto& [text, message] : baselines) {
    const ScratchFile file(text, ".json");
    const ToolRun run = heapsum({"scan", kCases, "--baseline", file.name()});
    EXPECT_EQ(run.exit_code, 2) << text;
    EXPECT_TRUE(says(run, message)) << run.err;
  }
  EXPECT_EQ(heapsum({"scan", "examples/lists/contains.javalite"}).exit_code, 2);
  EXPECT_EQ(heapsum({"scan", kCases, "--show", "bugs"}).exit_code, 1);
}

TEST(Scan, CheckHasTheSameLabelsAndPrefersAnInputWithoutNull) {
  HS_NEEDS_JDK();
  const auto check = [](const std::string& words) {
    return shell(fmt::format("heapsum check {}/{}", kCases, words));
  };
  const ToolRun hidden = check("Hidden.java --calls 1 --bounds fixed");
  EXPECT_TRUE(says(hidden, "label   bug")) << hidden.out;
  EXPECT_FALSE(says(hidden, "head = null")) << hidden.out;
  EXPECT_TRUE(says(check("Checked.java --entry share --replay off"),
                   "label   rejected argument: a deliberate throw"));
  EXPECT_TRUE(says(check("Forever.java"), "Termination is not proved"));
}

TEST(RaisedBounds, GoOnAfterTheFirstDefectAndNeverMakeASymbolicStringNull) {
  HS_NEEDS_JDK();
  const auto kinds = [](const std::string& name) {
    const ToolRun run =
        heapsum({"check", "proofs-tests/java/scan/raised/" + name, "--bounds", "auto", "--max-work",
                 "5000000", "--replay", "off", "--format", "json"});
    const json found = json::parse(run.out);
    std::set<std::string> all;
    for (const json& d : found["defects"]) all.insert(d["kind"].get<std::string>());
    return all;
  };
  EXPECT_EQ(kinds("OtherDefectFirst.java"),
            (std::set<std::string>{"assertion failure", "division by zero"}));
  EXPECT_EQ(kinds("NullText.java"), std::set<std::string>{"assertion failure"});
}

class ScanWorkflow : public ::testing::Test {
 protected:
  /// Runs the step "Scan" of examples/ci/scan.yml in a copy of the project, with less work, and returns the lines of its SARIF results.
  std::set<std::string> results(const std::string& edit, int exit_code) {
    const std::string page = content(root() / "examples/ci/scan.yml");
    const std::size_t begin = page.find("          mvn ");
    const std::string step = page.substr(begin, page.find("      - ", begin) - begin);
    folder_.write("step.sh",
                  std::regex_replace(step, std::regex("--max-work [0-9]+"), "--max-work 12000000"));
    folder_.write("heapsum-baseline.json",
                  std::string(R"({"heapsum_baseline": 1, "findings": {}})"));
    const ToolRun run =
        shell(fmt::format("cp -r {}/. {} && cd {} && sed -i '{}' $(find src -name '*.java') && "
                          "mvn() {{ {} -g -d target/classes $(find src -name '*.java') && touch "
                          "target/classpath.txt; }} && . ./step.sh",
                          kDepot, folder_.path(), folder_.path(), edit, jdk_tool("javac")));
    EXPECT_EQ(run.exit_code, exit_code) << run.out << run.err;
    std::set<std::string> all;
    const json report = json::parse(content(folder_.path("scan.sarif")));
    for (const json& result : report["runs"][0]["results"]) {
      const json& at = result["locations"][0]["physicalLocation"];
      const auto lines =
          lines_of(content(folder_.path(at["artifactLocation"]["uri"].get<std::string>())));
      all.insert(lines.at(at["region"]["startLine"].get<std::size_t>() - 1));
    }
    return all;
  }

  ScratchFolder folder_;
};

TEST_F(ScanWorkflow, FindsTheSeededBugsAndNothingElse) {
  HS_NEEDS_JDK();
  std::set<std::string> lines = results("", 10);
  // The fault of Backlog.poll also breaks the container law, whose finding stands at append.
  EXPECT_EQ(lines.erase("    Link link = new Link(order);"), 1U);
  for (const std::string& line : lines) EXPECT_NE(line.find("// bug"), std::string::npos) << line;
  EXPECT_GE(lines.size(), 16U);
  EXPECT_TRUE(fs::exists(folder_.path("target/bug-tests/depot/money/MoneyBugTest.java")));
}

TEST_F(ScanWorkflow, ReportsNothingOnceTheyAreFixed) {
  HS_NEEDS_JDK();
  EXPECT_EQ(results("s|.*fix: ||", 0), std::set<std::string>());
}

}  // namespace
}  // namespace heapsum::testing::scan_test
