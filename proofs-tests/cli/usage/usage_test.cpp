// SPDX-License-Identifier: Apache-2.0
// A command line means something, or it is refused before any work, in words that say what is wanted. Those that
// have an option without an effect are in needless_options_test.cpp.
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "tool_run.hpp"

namespace heapsum::testing::usage_test {
namespace {

using Words = std::vector<std::string>;

const std::string kContains = "examples/lists/contains.javalite";

void expect_refused(const Words& arguments, const std::string& words, int code = 1) {
  const ToolRun run = heapsum(arguments);
  const std::string said = run.err.substr(0, 600);
  EXPECT_EQ(run.exit_code, code) << said;
  EXPECT_EQ(run.out, "");
  EXPECT_NE(run.err.find(words), std::string::npos) << "wanted: " << words << "\nsaid: " << said;
}

Words with(const std::string& command, Words more) {
  more.insert(more.begin(), {command, kContains});
  return more;
}

TEST(Numbers, AreWholeAndWithinTheirRange) {
  for (const char* option : {"--unwind", "--call-depth", "--branch-bound", "--max-pc"})
    for (const char* value : {"-1", "4294967296", "1e2", "3.0", "0xg", "3 3", "many"})
      expect_refused(with("run", {option, value}),
                     std::string(option) + ": '" + value + "' is not a whole number from 0 to");
  for (const char* value : {"-1", "0", "1.5"}) {
    expect_refused(with("run", {"--path", value}), "--path: '" + std::string(value) + "' is not a");
    expect_refused(with("run", {"--max-work", value}), "is not a whole number from 1 to");
    expect_refused(with("check", {"-j", value}),
                   "--jobs: '" + std::string(value) + "' is not a whole number from 1 to 256");
  }
  for (const char* value : {"-1", "1.5"})
    expect_refused(with("run", {"--max-paths", value}), "is not a whole number from 0 to");
  expect_refused(with("run", {"--scope", "Node=-1"}), "'-1' is not a whole number");
  expect_refused(with("run", {"--max-array-length", "1001"}), "from 0 to 1000");
  expect_refused(with("run", {"--paths", "first", "-1"}), "--paths first: '-1' is not a");
}

TEST(Numbers, OfTheCommandsThatTakeOtherWordsToo) {
  for (const char* value : {"-1", "4294967296", "1e2", "3.0", "0xg", "3 3", "many"})
    expect_refused(
        with("run", {"--k", value}),
        "--k: '" + std::string(value) + "' is not the word none or a whole number from 0 to");
  for (const char* value : {"-1", "4294967296", "autos"})
    expect_refused(with("check", {"--k", value}), "is not auto, none or a whole number from 0 to");
  for (const char* value : {"", "-1", "4294967295", "autos"})
    expect_refused(with("compare", {"--k", value}), "is not a bound; write 3, 1..6 or 1,2,4");
}

TEST(Seconds, AreANumberThatIsNotNegative) {
  for (const char* command : {"run", "check", "testgen", "diff", "compare"})
    for (const char* value : {"-1", "nan", "-inf", "2s"})
      expect_refused(
          with(command, {"--timeout", value}),
          "--timeout: '" + std::string(value) + "' is not a number of seconds from 0 to");
}

TEST(Sizes, AreANumberAndAUnit) {
  for (const char* command : {"run", "check", "testgen", "diff", "compare"})
    for (const char* value : {"", "0", "-1", "G", "2GB", "1.5G", "99999999999999G"})
      expect_refused(
          with(command, {"--max-memory", value}),
          "--max-memory: '" + std::string(value) + "' is not a size, such as 500M or 2G");
  for (const char* value : {"2G", "500m", "1T", "1000000000"})
    EXPECT_EQ(heapsum(with("run", {"-q", "--max-memory", value})).exit_code, 0) << value;
}

TEST(Suggestions, OfACommand) {
  expect_refused({}, "a command is required: run, diff, compare, view, scan, ");
  expect_refused({"rum", kContains}, "there is no command rum; did you mean run?");
  expect_refused({"chekc", kContains}, "did you mean check?");
  expect_refused({"help", "chekc"}, "there is no command chekc; did you mean check?");
  expect_refused({"version"}, "did you mean heapsum --version?");
  expect_refused({kContains}, "heapsum run " + kContains);
  expect_refused(
      {"frobnicate"},
      "there is no command frobnicate; the commands are run, diff, compare, view, scan, ");
}

TEST(Suggestions, OfAnOption) {
  expect_refused(with("run", {"--kk", "3"}), "there is no option --kk; did you mean --k?");
  expect_refused(with("run", {"--timout=3"}),
                 "there is no option --timout; did you mean --timeout?");
  expect_refused(with("check", {"--reprot", "json"}), "did you mean --report?");
  expect_refused({"--vesion"}, "there is no option --vesion; did you mean --version?");
  expect_refused(with("run", {"--frobnicate"}), "there is no option --frobnicate\n");
  expect_refused(with("run", {"more"}), "more is one argument too many");
}

TEST(Names, OfClassesThatThereAreNot) {
  for (const char* command : {"check", "testgen"})
    expect_refused(with(command, {"--class", "Nope"}), "--class: the program has no class 'Nope'",
                   2);
  for (const char* command : {"check", "testgen", "run", "diff", "compare"}) {
    expect_refused({command, "java.util.HashMop"},
                   "java.util.HashMop: error: there is no such class\n  hint: looked in ", 2);
  }
}

TEST(Programs, ThatAreArchives) {
  const ScratchFile jar("PK", ".jar");
  expect_refused({"run", jar.name()}, "hint: name a class in it: heapsum run p.Main -cp ", 2);
  for (const char* command : {"check", "testgen", "scan"})
    expect_refused({command, jar.name()}, ".jar: error: expected an archive", 2);
  expect_refused({"view", jar.name()}, "view shows the paths of one file or class", 2);
}

TEST(Options, ThatContradictEachOther) {
  expect_refused(with("run", {"--paths", "first", "1", "--path", "3"}),
                 "--path and --paths exclude each other");
  expect_refused(with("check", {"--report", "json", "--report", "sarif"}),
                 "only one format can go to standard output");
}

TEST(Options, OfJavaAreRefusedForAJavaliteProgram) {
  const std::string none =
      " applies only to Java programs, and " + kContains + " is not one\n  hint: ";
  for (const char* command : {"run", "check", "testgen", "diff", "compare"})
    expect_refused(with(command, {"--unknown", "p.C.m"}), "--unknown:" + none);
  for (const char* command : {"check", "testgen"})
    expect_refused(with(command, {"--replay", "off"}), "--replay:" + none);
  expect_refused(with("testgen", {"--oracle", "contract"}), "--oracle:" + none);
}

TEST(Options, MergeIsRefusedWhereStatesCannotBeJoined) {
  for (const char* command : {"run", "check"}) {
    expect_refused(with(command, {"--merge", "all", "--mode", "lazy"}),
                   "--merge: only --mode summary merges states, not lazy");
    for (const char* limit : {"--branch-bound", "--max-pc"})
      expect_refused(with(command, {"--merge", "all", limit, "2"}),
                     "--merge: a merged state has no");
    expect_refused(with(command, {"--merge", "some"}), "--merge: 'some' is not one of");
  }
}

TEST(Options, OfAnExplorationAreRefusedWhereThereIsNone) {
  expect_refused({"run", "p/Main.java", "--merge", "all"},
                 "--merge: main is run as java runs it, with one input");
}

}  // namespace
}  // namespace heapsum::testing::usage_test
