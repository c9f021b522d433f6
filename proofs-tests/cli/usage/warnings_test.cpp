// SPDX-License-Identifier: Apache-2.0
// Command lines that an earlier version took keep working: an option without an effect gets a warning.
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "java/java_tools.hpp"
#include "tool_run.hpp"

namespace heapsum::testing::warnings_test {
namespace {

using Words = std::vector<std::string>;

const std::string kContains = "examples/lists/contains.javalite";

Words joined(Words words, const Words& more) {
  words.insert(words.end(), more.begin(), more.end());
  return words;
}

void expect_warning(const ToolRun& run, const std::string& warning) {
  EXPECT_TRUE(run.err.starts_with("heapsum: warning: " + warning))
      << "wanted: " << warning << "\nsaid: " << run.err;
}

/// The command line with the option ends as the one without, and has a warning besides.
void expect_ignored(const Words& line, const Words& option, const std::string& warning) {
  const ToolRun without = heapsum(line);
  const ToolRun with = heapsum(joined(line, option));
  expect_warning(with, warning);
  EXPECT_EQ(without.err.find("warning"), std::string::npos) << without.err;
  EXPECT_NE(with.exit_code, 1) << with.err;
  EXPECT_EQ(with.exit_code, without.exit_code) << with.err;
  if (line[0] != "compare" && line[0] != "check") {  // these print times
    EXPECT_EQ(with.out, without.out);
  }
}

TEST(Warnings, OptionsOfJavaAreIgnoredWithAJavaliteProgram) {
  const ScratchFolder folder;
  const std::string why = ": ignored: " + kContains + " is not a Java program\n  hint: ";
  const Words testgen{"testgen", kContains, "--k", "1", "-o", folder.path()};
  std::vector<Words> lines{testgen};
  for (const char* command : {"run", "check", "diff", "compare"})
    lines.push_back({command, kContains, "--k", "1"});
  for (const Words& line : lines) {
    expect_ignored(line, {"-cp", "classes"}, "--class-path" + why);
    expect_ignored(line, {"--jdk", "/nowhere"}, "--jdk" + why);
  }
  expect_ignored(testgen, {"--junit", "5"}, "--junit" + why);
  expect_ignored(testgen, {"--defects", "fail"}, "--defects" + why);
  expect_warning(heapsum({"run", "-cp", "classes", kContains, "-q"}), "--class-path" + why);
}

TEST(Warnings, ShowOfAFileLooksNoClassUp) {
  for (const std::string option : {"--class-path", "--jdk"})
    for (const char* file : {"p/A.class", "-"})
      expect_ignored({"show", file}, {option, "classes"}, option + ": ignored: it says where");
}

TEST(Warnings, AModeOfABranchBoundNeedsTheBound) {
  for (const char* command : {"run", "check", "compare"})
    for (const char* mode : {"path", "nested"})
      expect_ignored({command, kContains, "--k", "1", "--call-depth", "1"},
                     {"--branch-bound-mode", mode},
                     "--branch-bound-mode: ignored: there is no branch bound\n  hint: ");
  for (const Words& bound : {Words{"--branch-bound", "2"}, Words{"--profile", "artemis"}}) {
    const ToolRun run =
        heapsum(joined({"run", kContains, "-q", "--branch-bound-mode", "path"}, bound));
    EXPECT_EQ(run.exit_code, 0) << bound[0];
    EXPECT_EQ(run.err, "");
  }
}

TEST(Warnings, AQuietRunShowsNoPath) {
  expect_ignored({"run", kContains, "-q"}, {"--path", "2"}, "--path: ignored: -q");
}

TEST(Warnings, AConcreteRunHasNothingUnknownToBound) {
  const Words concrete{"run", kContains, "-q", "--mode", "concrete"};
  for (const Words& bound : {Words{"--k", "2"}, Words{"--scope", "*=2"},
                             Words{"--max-array-length", "2"}, Words{"--no-symbolic-null"}}) {
    const ToolRun run = heapsum(joined(concrete, bound));
    expect_warning(run, bound[0] + ": a concrete run has one input");
    EXPECT_EQ(run.exit_code, 0);
    EXPECT_TRUE(says(run, "1 complete path")) << run.out;
    EXPECT_EQ(heapsum(joined({"run", kContains, "-q", "--mode", "lazy"}, bound)).err, "");
  }
  const ToolRun loops = heapsum(joined(concrete, {"--unwind", "3", "--call-depth", "9"}));
  EXPECT_EQ(loops.exit_code, 0);
  EXPECT_EQ(loops.err, "");
}

TEST(Warnings, NoPathsAtAllIsAnIncompleteRun) {
  const ToolRun run = heapsum({"run", kContains, "--max-paths", "0"});
  expect_warning(run, "--max-paths: 0 stops before the first path");
  EXPECT_EQ(run.exit_code, 0);
  EXPECT_TRUE(says(run, "--max-paths 0 stopped the exploration")) << run.out;
}

TEST(Warnings, OptionsOfAnExplorationAreIgnoredWhereThereIsNone) {
  for (const char* mode : {"lazy", "summary"})
    expect_ignored({"run", "p/Main.class"}, {"--mode", mode}, "--mode: ignored: main is run as");
  for (const std::string option : {"--k", "--timeout", "--unwind", "--jobs"})
    expect_ignored({"run", "p/Main.class", "--list-unsupported"}, {option, "3"},
                   option + ": ignored: --list-unsupported explores nothing\n  hint: ");
}

TEST(Warnings, AnEmptyValueIsAnOptionThatIsNotGiven) {
  const std::string why = ": ignored: the value is empty";
  for (const std::string option : {"--output", "--entry", "--heap", "--k", "--unwind", "--timeout",
                                   "--path", "--max-paths", "--call-depth"})
    expect_ignored({"run", kContains}, {option, ""}, option + why);
  expect_ignored({"run", kContains}, {"--k="}, "--k" + why);
  expect_ignored({"run", "p/Main.class"}, {"--jdk", ""}, "--jdk" + why);
  for (const std::string option : {"--class", "--dot", "--output", "--k"})
    expect_ignored({"check", kContains}, {option, ""}, option + why);
}

TEST(Warnings, NumbersInOtherNotationsAreTakenAtTheirValue) {
  const auto expect_taken = [](const Words& option, const char* key, const nlohmann::json& value) {
    const ToolRun run = heapsum(
        joined({"run", "examples/aliasing/two-names.javalite", "--format", "json"}, option));
    expect_warning(run, option[0] + ": '" + option[1] + "' is taken as ");
    ASSERT_EQ(run.exit_code, 0) << run.err;
    EXPECT_EQ(nlohmann::json::parse(run.out)["options"][key], value) << option[1];
  };
  for (const char* two : {"0x2", "+2", " 2"}) expect_taken({"--k", two}, "k", 2);
  expect_taken({"--unwind", "4294967295"}, "unwind", 1'000'000'000);
  expect_taken({"--timeout", "0x100"}, "timeout_seconds", 256);
  for (const char* never : {"inf", "1e12"})
    expect_taken({"--timeout", never}, "timeout_seconds", nullptr);
}

TEST(Warnings, OfTwoReportsForOneFileTheLastIsWritten) {
  const ScratchFolder folder;
  const std::string file = folder.path("report");
  const ToolRun run =
      heapsum({"check", kContains, "--report", "sarif=" + file, "--report", "json=" + file});
  expect_warning(run, "--report: two reports go to " + file + "; only the last is written");
  EXPECT_EQ(run.exit_code, 10);
  EXPECT_EQ(nlohmann::json::parse(shell("cat " + file).out)["verdict"], "violation");
}

}  // namespace
}  // namespace heapsum::testing::warnings_test
