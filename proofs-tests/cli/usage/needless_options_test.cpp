// SPDX-License-Identifier: Apache-2.0
// An option that would have no effect is a mistake of usage, so that a slip in a script is seen.
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "java/java_tools.hpp"
#include "tool_run.hpp"

namespace heapsum::testing::needless_options_test {
namespace {

using Words = std::vector<std::string>;

const std::string kContains = "examples/lists/contains.javalite";

Words joined(Words words, const Words& more) {
  words.insert(words.end(), more.begin(), more.end());
  return words;
}

/// The command line is accepted without the option, and refused with it.
void expect_refused(const Words& line, const Words& option, const std::string& error) {
  const ToolRun without = heapsum(line), with = heapsum(joined(line, option));
  EXPECT_NE(without.exit_code, 1) << without.err;
  EXPECT_EQ(with.exit_code, 1) << with.err;
  EXPECT_TRUE(with.err.starts_with("heapsum: error: " + error))
      << "wanted: " << error << "\nsaid: " << with.err;
  EXPECT_EQ(with.out, "");
}

TEST(NeedlessOptions, ThoseOfJavaAreRefusedWithAJavaliteProgram) {
  const ScratchFolder folder;
  const std::string why = ": applies only to Java programs, and " + kContains + " is not one";
  const Words testgen{"testgen", kContains, "--k", "1", "-o", folder.path()};
  std::vector<Words> lines{testgen};
  for (const char* command : {"run", "check", "diff", "compare"})
    lines.push_back({command, kContains, "--k", "1"});
  for (const Words& line : lines) {
    expect_refused(line, {"-cp", "classes"}, "--class-path" + why);
    expect_refused(line, {"--jdk", "/nowhere"}, "--jdk" + why);
  }
  expect_refused(testgen, {"--junit", "5"}, "--junit" + why);
  expect_refused(testgen, {"--defects", "fail"}, "--defects" + why);
}

TEST(NeedlessOptions, AnEmptyClassPathAndAnUnneededAcceptStayValid) {
  const ToolRun run = heapsum({"run", kContains, "-q", "-cp", ""});
  EXPECT_EQ(run.exit_code, 0);
  EXPECT_EQ(run.err, "");
  EXPECT_EQ(heapsum({"check", kContains, "--accept", "arrays"}).exit_code, 10);
  for (const char* command : {"run", "show", "weave"})
    EXPECT_EQ(heapsum({command, "p/Missing.class", "-cp", ""}).exit_code, 2) << command;
}

TEST(NeedlessOptions, ShowOfAFileLooksNoClassUp) {
  for (const std::string option : {"--class-path", "--jdk"})
    for (const char* file : {"p/A.class", "-"})
      expect_refused({"show", file}, {option, "classes"}, option + ": it says where");
}

TEST(NeedlessOptions, AModeOfABranchBoundNeedsTheBound) {
  for (const char* command : {"run", "check", "compare"})
    for (const char* mode : {"path", "nested"})
      expect_refused({command, kContains, "--k", "1", "--call-depth", "1"},
                     {"--branch-bound-mode", mode},
                     "--branch-bound-mode: there is no branch bound\n  hint: ");
  for (const Words& bound : {Words{"--branch-bound", "2"}, Words{"--profile", "artemis"}}) {
    const ToolRun run =
        heapsum(joined({"run", kContains, "-q", "--branch-bound-mode", "path"}, bound));
    EXPECT_EQ(run.exit_code, 0) << bound[0];
    EXPECT_EQ(run.err, "");
  }
}

TEST(NeedlessOptions, AQuietRunShowsNoPath) {
  expect_refused({"run", kContains, "-q"}, {"--path", "2"}, "--path has no effect: -q");
}

TEST(NeedlessOptions, AConcreteRunHasNothingUnknownToBound) {
  const Words concrete{"run", kContains, "-q", "--mode", "concrete"};
  for (const Words& bound : {Words{"--k", "2"}, Words{"--scope", "*=2"},
                             Words{"--max-array-length", "2"}, Words{"--no-symbolic-null"}}) {
    expect_refused(concrete, bound, bound[0] + " has no effect: a concrete run has one input");
    EXPECT_EQ(heapsum(joined({"run", kContains, "-q", "--mode", "lazy"}, bound)).err, "");
  }
  const ToolRun loops = heapsum(joined(concrete, {"--unwind", "3", "--call-depth", "9"}));
  EXPECT_EQ(loops.exit_code, 0);
  EXPECT_EQ(loops.err, "");
}

TEST(NeedlessOptions, NoPathsAtAllIsAnIncompleteRunWithAWarning) {
  const ToolRun run = heapsum({"run", kContains, "--max-paths", "0"});
  EXPECT_TRUE(run.err.starts_with("heapsum: warning: --max-paths: 0 stops before the first path"));
  EXPECT_EQ(run.exit_code, 0);
  EXPECT_TRUE(says(run, "--max-paths 0 stopped the exploration")) << run.out;
}

TEST(NeedlessOptions, ThoseOfAnExplorationAreRefusedWhereThereIsNone) {
  for (const char* mode : {"lazy", "summary"})
    expect_refused({"run", "p/Main.class"}, {"--mode", mode}, "--mode has no effect: main is run");
  for (const std::string option : {"--k", "--timeout", "--unwind", "--jobs"})
    expect_refused({"run", "p/Main.class", "--list-unsupported"}, {option, "3"},
                   option + " has no effect: --list-unsupported explores nothing\n  hint: ");
}

TEST(NeedlessOptions, AnEmptyValueIsRefused) {
  const std::string no_text = ": the value is empty", no_number = ": '' is not ";
  for (const std::string option : {"--output", "--entry", "--heap"})
    expect_refused({"run", kContains}, {option, ""}, option + no_text);
  for (const std::string option : {"--k", "--unwind", "--timeout", "--path", "--call-depth"})
    expect_refused({"run", kContains}, {option, ""}, option + no_number);
  expect_refused({"run", kContains}, {"--k="}, "--k" + no_number);
  expect_refused({"run", "p/Main.class"}, {"--jdk", ""}, "--jdk" + no_text);
  for (const std::string option : {"--class", "--dot", "--output"})
    expect_refused({"check", kContains}, {option, ""}, option + no_text);
  expect_refused({"check", kContains}, {"--k", ""}, "--k" + no_number);
}

TEST(NeedlessOptions, NumbersInOtherNotationsAreRefused) {
  for (const Words& option : {Words{"--k", "0x2"}, Words{"--k", "+2"}, Words{"--k", " 2"},
                              Words{"--unwind", "4294967295"}, Words{"--timeout", "0x100"},
                              Words{"--timeout", "inf"}, Words{"--timeout", "1e12"}})
    expect_refused({"run", kContains, "-q"}, option, option[0] + ": '" + option[1] + "' is not ");
}

TEST(NeedlessOptions, TwoReportsForOneFileAreRefused) {
  const ScratchFolder folder;
  const std::string file = folder.path("report");
  expect_refused({"check", kContains, "--report", "sarif=" + file}, {"--report", "json=" + file},
                 "two outputs go to " + file);
}

}  // namespace
}  // namespace heapsum::testing::needless_options_test
