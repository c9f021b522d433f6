// SPDX-License-Identifier: Apache-2.0
// --max-work stops every command at the same state, whatever the machine and -j, and the result says so.
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "java/java_tools.hpp"
#include "json_schema.hpp"
#include "tool_run.hpp"

namespace heapsum::testing::max_work_test {
namespace {

using nlohmann::json;
using Words = std::vector<std::string>;

const std::string kContains = "examples/lists/contains.javalite";
const std::string kTree = "examples/invariants/full-tree.javalite";

ToolRun within(const std::string& work, Words words) {
  words.insert(words.end(), {"--max-work", work});
  return heapsum(words);
}

/// `big` has 1024 paths and is safe; the other methods cost next to nothing.
std::string one_big_method_among(int small) {
  std::string parameters, branches, others;
  for (int i = 0; i < 10; ++i) {
    const std::string name = "b" + std::to_string(i);
    parameters.append(" [bool ").append(name).append("]");
    branches.append(" (if ").append(name).append(" (assert ").append(name).append(") else true)");
  }
  for (int i = 0; i < small; ++i)
    others.append(" (bool small").append(std::to_string(i)).append(" true)");
  return "(((class C () ((bool big" + parameters + " (begin" + branches + "))" + others +
         "))) (C big))";
}

TEST(MaxWork, StopsEveryCommandThatHasATimeoutAndGivesTheSameBytesAgain) {
  const ScratchFolder folder;
  const std::vector<std::pair<Words, int>> lines{
      {{"run", kContains, "--k", "40"}, 0},
      {{"effects", kContains, "--entry", "List.both", "--k", "40"}, 0},
      {{"check", kTree, "--k", "40", "--induction", "off"}, 5},
      {{"testgen", kContains, "--k", "40", "-o", folder.path()}, 0},
      {{"diff", kContains, "--k", "40"}, 5},
      {{"enumerate", kTree, "--assume-method", "rep-ok", "--scope", "Node=30"}, 5},
      {{"prob", kTree, "--scope", "Node=12", "--range", "*=0..12"}, 5},
      {{"sample", kTree, "--assume-method", "Tree.rep-ok", "--scope", "Node=12", "--range",
        "*=0..12"},
       5}};
  for (const auto& [words, code] : lines) {
    const ToolRun run = within("5000", words);
    EXPECT_EQ(run.exit_code, code) << words[0] << run.err;
    EXPECT_TRUE(says(run, "--max-work 5000 stopped the exploration with ")) << words[0] << run.out;
    EXPECT_EQ(within("5000", words).out, run.out) << words[0];
  }
  const ToolRun page = within("5000", {"view", kContains, "--k", "40", "-o", folder.path("page")});
  EXPECT_EQ(page.exit_code, 0) << page.err;
}

TEST(MaxWork, StopsASingleCountThatTheEffortWouldAllow) {
  const ScratchFile file(
      "(((class C () ((bool m [int a] [int b] [int c] (assert (((a * b) * c) < 720720)))))) (C "
      "m))",
      ".javalite");
  const ToolRun run =
      within("1000000", {"prob", file.name(), "--range", "*=0..999", "--effort", "1000000000"});
  EXPECT_EQ(run.exit_code, 5) << run.err;
  EXPECT_TRUE(says(run, "not counted exactly within --max-work")) << run.out;
}

TEST(MaxWork, StopsTheSearchForAContractAndForInvariants) {
  HS_NEEDS_JDK();
  const ToolRun contract = within("1", {"contract", "examples/invariants/Tray.java"});
  EXPECT_TRUE(says(contract, "--max-work 1 stopped")) << contract.out << contract.err;
  const ToolRun invariants =
      within("1", {"contract", "examples/invariants/Tray.java", "--invariants"});
  EXPECT_TRUE(says(invariants, "--max-work 1 ")) << invariants.out << invariants.err;
}

TEST(MaxWork, GivesTheSameBytesForEveryNumberOfJobs) {
  const std::vector<Words> lines{
      {"run", kContains, "--k", "40", "--mode", "lazy", "--paths", "all"},
      {"check", "examples/papers/kiasan-treemap.javalite", "--k", "2", "--induction", "off"},
      {"check", "examples/lists/merge.javalite", "--bounds", "auto", "--induction", "off"}};
  for (const Words& line : lines) {
    const auto with_jobs = [&](const char* jobs) {
      Words words = line;
      words.insert(words.end(), {"-j", jobs});
      return within(line[0] == "run" ? "5000" : "200000", words).out;
    };
    const std::string one = with_jobs("1");
    EXPECT_NE(one.find("--max-work"), std::string::npos) << one;
    EXPECT_EQ(with_jobs("3"), one) << line[1];
  }
}

TEST(MaxWork, IsAmongTheOptionsInJsonAndTurnsTheDefaultTimeoutOff) {
  const json run = findings(kContains, {"-q", "--max-work", "100"});
  EXPECT_EQ(JsonSchema("findings.schema.json").complaint(run), "");
  EXPECT_EQ(run["options"]["max_work"], 100);
  EXPECT_TRUE(run["options"]["timeout_seconds"].is_null());
  const json both = findings(kContains, {"-q", "--max-work", "100", "--timeout", "600"});
  EXPECT_EQ(both["options"]["timeout_seconds"], 600);
  EXPECT_FALSE(findings(kContains, {"-q"})["options"].contains("max_work"));
  const json check = json::parse(within("100", {"check", kContains, "--report", "json"}).out);
  EXPECT_EQ(JsonSchema("check.schema.json").complaint(check), "");
  EXPECT_EQ(check["methods"][0]["options"]["max_work"], 100);
  const json effects = json::parse(
      within("100", {"effects", kContains, "--entry", "List.both", "--format", "json"}).out);
  EXPECT_EQ(JsonSchema("effects.schema.json").complaint(effects), "");
  EXPECT_EQ(effects["complete"], false);
}

TEST(MaxWork, ThatIsNotReachedChangesNothing) {
  for (const char* command : {"run", "check", "diff"})
    EXPECT_EQ(within("1000000000", {command, kContains}).out, heapsum({command, kContains}).out);
}

TEST(MaxWork, AStoppedMethodIsNeverSafeWhateverIsAccepted) {
  const ScratchFile program(one_big_method_among(0));
  EXPECT_EQ(within("1000000", {"check", program.name()}).exit_code, 0);
  // Induction has work of its own, and would prove the method.
  const ToolRun run =
      within("100", {"check", program.name(), "--accept", "k,unwind,arrays", "--induction", "off"});
  EXPECT_EQ(run.exit_code, 5) << run.out;
  EXPECT_TRUE(says(run, "--max-work 100 stopped")) << run.out;
}

TEST(MaxWork, ThatOtherMethodsLeaveGoesToOneThatRanOut) {
  const ScratchFile alone(one_big_method_among(0)), among(one_big_method_among(99));
  const auto check = [](const ScratchFile& program, const char* work) {
    return within(work, {"check", program.name(), "--induction", "off"}).exit_code;
  };
  ASSERT_EQ(check(alone, "30000"), 5) << "a hundredth of the work below is not enough";
  EXPECT_EQ(check(among, "3000000"), 0);
}

/// The limit is reached while the invariant runs for the only state, which is dropped then.
TEST(MaxWork, InTheSearchForAnInvariantIsNotTakenForAFalseInvariant) {
  const ScratchFile program(R"((((class C ([int n])
    ((bool ok (var int i := 0 in (begin (while (i < 3000) (i := (i + 1))) true)))
     (bool m (assert ((this $ n) != 7)))))) (C m)))");
  const Words check{"check",       program.name(), "--entry", "C.m",  "--assume-method", "C.ok",
                    "--invariant", "search",       "--mode",  "lazy", "--unwind",        "5000"};
  const ToolRun stopped = within("100", check);
  EXPECT_EQ(stopped.exit_code, 5);
  EXPECT_TRUE(says(stopped, "--max-work 100 stopped")) << stopped.out;
  EXPECT_FALSE(says(stopped, "vacuous")) << stopped.out;
  EXPECT_EQ(within("1000000", check).exit_code, 10);
}

}  // namespace
}  // namespace heapsum::testing::max_work_test
