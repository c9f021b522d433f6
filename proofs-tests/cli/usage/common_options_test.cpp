// SPDX-License-Identifier: Apache-2.0
// An option means the same in each command that has it.
#include <regex>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "../texts/pages.hpp"
#include "java/java_tests.hpp"

namespace heapsum::testing::common_options_test {
namespace {

using Words = std::vector<std::string>;

constexpr const char* kList = "examples/lists/contains.javalite";

ToolRun with(Words words, const Words& more) {
  words.insert(words.end(), more.begin(), more.end());
  return heapsum(words);
}

std::vector<Words> commands_with_reports() {
  return {{"run", kList, "--k", "1"},
          {"check", kList, "--k", "1"},
          {"diff", kList, "--k", "1"},
          {"compare", kList, "--k", "1"},
          {"effects", kList, "--k", "1"},
          {"prob", "examples/probability/triangle.javalite", "--range", "*=0..3"}};
}

/// Without times and sizes of memory.
std::string stable(const std::string& report) {
  const std::regex measured(R"re("\w*(seconds|bytes)": ?[-+.\de]+)re");
  return std::regex_replace(report, measured, "");
}

TEST(Reports, FormatAndReportChooseTheSameResult) {
  for (const Words& line : commands_with_reports()) {
    const ToolRun format = with(line, {"--format", "json"});
    const ToolRun report = with(line, {"--report", "json"});
    EXPECT_TRUE(nlohmann::json::parse(format.out).contains("schema_version")) << line[0];
    EXPECT_EQ(stable(report.out), stable(format.out)) << line[0];
    EXPECT_EQ(report.exit_code, format.exit_code) << line[0];
    EXPECT_EQ(with(line, {"--format", "json", "--report", "json"}).exit_code, format.exit_code);
    const ToolRun two = with(line, {"--format", "text", "--report", "json"});
    EXPECT_EQ(two.exit_code, 1) << line[0];
    EXPECT_TRUE(says(two, "only one format can go to standard output")) << two.err;
  }
}

TEST(Reports, FilesAreWholeWhateverQuietLeavesOut) {
  const ScratchFolder folder;
  const std::string json = folder.path("a.json");
  const std::string text = folder.path("a.txt");
  for (const Words& line : commands_with_reports()) {
    const ToolRun loud = with(line, {"--report", "json=" + json});
    const std::string whole = stable(with(line, {"--format", "json"}).out);
    EXPECT_EQ(stable(content(json)), whole) << line[0];
    const ToolRun quiet =
        with(line, {"-q", "--report", "json=" + json, "--report", "text=" + text});
    EXPECT_EQ(quiet.exit_code, loud.exit_code) << line[0];
    EXPECT_LT(quiet.out.size(), loud.out.size()) << line[0];
    EXPECT_EQ(stable(content(json)), whole) << line[0];
    EXPECT_EQ(lines_of(content(text)).size(), lines_of(loud.out).size()) << line[0];
  }
}

TEST(Reports, RunWritesOnePageAndRefusesASecond) {
  const ScratchFolder folder;
  const Words page{"run", kList, "--format", "html"};
  const ToolRun second = with(page, {"--report", "html=" + folder.path("b.html")});
  EXPECT_EQ(second.exit_code, 1);
  EXPECT_TRUE(says(second, "run writes one page only")) << second.err;
  EXPECT_EQ(with(page, {"--report", "dot=" + folder.path("a.dot")}).exit_code, 0);
  EXPECT_EQ(content(folder.path("a.dot")), heapsum({"run", kList, "--format", "dot"}).out);
}

TEST(EveryCommand, TakesQuietAndColor) {
  for (const std::string& command : commands())
    for (const char* option : {"-q", "--quiet", "--color"})
      EXPECT_TRUE(has(options_of(command), option)) << command << " " << option;
}

TEST(EveryCommand, ColoursItsErrorsOnRequest) {
  for (const char* command :
       {"run", "check", "diff", "compare", "testgen", "view", "lower", "show"}) {
    const ToolRun red = heapsum({command, "Missing.class", "-q", "--color", "always"});
    EXPECT_EQ(red.exit_code, 2) << command;
    EXPECT_TRUE(says(red, "\x1b[1;31merror:")) << command << red.err;
    EXPECT_FALSE(says(heapsum({command, "Missing.class"}), "\x1b")) << command;
  }
}

TEST(View, TakesEveryOptionOfCheckAndGivesItsVerdict) {
  const Words of_view = options_of("view");
  const Words filters{"--show", "--fail-on", "--baseline", "--write-baseline", "--inputs"};
  for (const std::string& option : options_of("check"))
    EXPECT_NE(has(of_view, option), has(filters, option)) << option;
  const ScratchFolder folder;
  const Words options{"examples/trees/search-tree.javalite",
                      "--entry",
                      "Tree.find",
                      "--k",
                      "1",
                      "--induction",
                      "off",
                      "--accept",
                      "k,unwind",
                      "-q",
                      "--report",
                      "json=" + folder.path("a.json")};
  EXPECT_EQ(with({"check"}, options).exit_code, 0);
  const std::string checked = stable(content(folder.path("a.json")));
  const ToolRun view = with({"view"}, options);
  EXPECT_EQ(view.exit_code, 0) << view.err;
  EXPECT_EQ(stable(content(folder.path("a.json"))), checked);
  EXPECT_TRUE(says(view, "safe within bounds"));
  EXPECT_TRUE(says(view, "</html>"));
}

}  // namespace
}  // namespace heapsum::testing::common_options_test
