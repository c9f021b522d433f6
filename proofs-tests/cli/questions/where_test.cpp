// SPDX-License-Identifier: Apache-2.0
// heapsum run --where. The judges are the concrete machine, and the interpreter in judge_where.py.
#include <map>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "json_schema.hpp"
#include "tool_run.hpp"

namespace heapsum::testing::where_test {
namespace {

using nlohmann::json;
using Answers = std::map<int, std::string>;
using Words = std::vector<std::string>;

const std::string kFolder = "proofs-tests/cli/questions/";
const std::string kOrder = kFolder + "order.javalite", kWalk = kFolder + "walk.javalite",
                  kTill = kFolder + "Till.java";
const std::string kStock = "((this $ first) $ stock)";
const std::string kLostStock = fmt::format("((not result) and ({0} != (old {0})))", kStock);

/// Each input that is said to satisfy the expression must do so on the concrete machine.
Answers answers(const std::string& program, const std::string& question, Words more = {},
                const Words& entry = {}) {
  more.append_range(entry);
  more.insert(more.end(), {"--where", question});
  const json found = findings(program, more);
  EXPECT_EQ(JsonSchema("findings.schema.json").complaint(found), "");
  Answers all;
  for (const json& path : found.at("paths")) {
    all[path.at("number")] = path.at("answer");
    if (path.at("answer") != "holds") continue;
    const ScratchFile input(path.at("witness").dump(), ".json");
    Words replay{"--mode", "concrete", "--heap", input.name(), "--where", question};
    replay.append_range(entry);
    const json again = findings(program, replay);
    EXPECT_EQ(again.at("answers").at("holds"), 1) << path.at("witness");
    EXPECT_EQ(again.at("paths").at(0).at("outcome"), path.at("outcome"));
  }
  return all;
}

TEST(Where, ListsThePathWithItsNumberAndAnInputThatShowsTheAlias) {
  EXPECT_EQ(answers(kOrder, kLostStock), (Answers{{5, "holds"}}));
  const ToolRun run = heapsum({"run", kOrder, "--where", kLostStock});
  EXPECT_TRUE(says(run, "path 5  returned false") && says(run, "\"stock\": 1")) << run.out;
  EXPECT_EQ(lines_of(run.out).back(), "1 of 4 complete paths");
}

TEST(Where, WorksUnderEachPolicyAndStrategy) {
  for (const Words& how : {Words{"--mode", "lazy"}, Words{"--mode", "lazier"},
                           Words{"--mode", "lazier#"}, Words{"--sets", "listed"},
                           Words{"--merge", "all"}, Words{"--merge", "calls"}, Words{"-j", "2"}}) {
    const Answers found = answers(kOrder, kLostStock, how);
    ASSERT_EQ(found.size(), 1U) << how[1];
    EXPECT_EQ(found.begin()->second, "holds") << how[1];
  }
}

TEST(Where, WorksWithEachStrategyOfAnInvariant) {
  const std::string tree = "examples/trees/search-tree.javalite";
  for (const char* strategy : {"run", "guard", "search", "unfold"}) {
    const auto holds = [&](const std::string& question) {
      return findings(tree, {"--assume-method", "Tree.rep-ok", "--k", "2", "--invariant", strategy,
                             "--where", question, "-q"})
          .at("answers")
          .at("holds");
    };
    EXPECT_GT(holds("((old (this $ root)) != null)"), 0) << strategy;
    EXPECT_EQ(holds("(((old (this $ root)) != null) and ((this $ root) = null))"), 0) << strategy;
  }
}

TEST(Where, SaysNoPathOnlyIfThatIsShown) {
  const ToolRun shown =
      heapsum({"run", kOrder, "--where", fmt::format("({0} > (old {0}))", kStock)});
  EXPECT_TRUE(shown.out.ends_with("holds on no path:\n0 of 4 complete paths\n")) << shown.out;
  for (const char* limit : {"--k", "--max-paths"})
    EXPECT_FALSE(says(heapsum({"run", kWalk, limit, "1", "--where", "false"}), "no path"));
}

TEST(Where, IsFalseWhereItFailsAndResultFailsWithoutAReturn) {
  const std::string box = kFolder + "box.javalite";
  EXPECT_EQ(answers(box, "true"), (Answers{{1, "holds"}, {2, "holds"}}));
  for (const char* question : {"(result = result)", "(((this $ c) $ v) = 7)",
                               "((old ((this $ c) $ v)) = 7)", "(not (result != 7))"})
    EXPECT_EQ(answers(box, question), (Answers{{2, "holds"}})) << question;
  EXPECT_EQ(answers(box, "(((this $ c) = null) or ((old ((this $ c) $ v)) = result))").size(), 2U);
}

TEST(Where, MarksAPathOnWhichOnlyALargerInputSatisfiesIt) {
  const ScratchFile program("(((class N ([N next] [(array int) a]) ((bool m true)))) (N m))");
  for (const char* mode : {"summary", "lazy"})
    for (const char* next : {"(this $ next)", "(old (this $ next))"}) {
      const std::string other = fmt::format("(({0} != null) and ({0} != this))", next);
      EXPECT_EQ(answers(program.name(), other, {"--mode", mode, "--k", "0"}),
                (Answers{{1, "may"}}));
      EXPECT_EQ(answers(program.name(), other, {"--mode", mode, "--k", "1"}),
                (Answers{{1, "holds"}}));
      EXPECT_EQ(
          answers(program.name(), fmt::format("({0} != {0})", next), {"--mode", mode, "--k", "0"}),
          Answers{});
    }
  EXPECT_EQ(answers(program.name(), "(((this $ a) $ length) > 9)"), (Answers{{1, "may"}}));
  EXPECT_EQ(
      answers(program.name(), "((((this $ a) $ length) > 1) and (((this $ a) $ length) < 2))"),
      Answers{});
}

TEST(Where, MarksACutPathAndAnEvaluationThatIsCut) {
  const json paths = findings(kWalk, {"--where", "false"}).at("paths");
  EXPECT_EQ(paths.size(), findings(kWalk).at("stats").at("paths").at("cut"));
  for (const json& path : paths)
    EXPECT_TRUE(path.at("outcome") == "cut" && path.at("answer") == "may");
  EXPECT_TRUE(says(heapsum({"run", kWalk, "--where", "false"}), "may  cut by"));
  const std::string loop =
      "(var Link at := this in (begin (while (at != null) (at := (at $ next))) false))";
  const ScratchFile program("(((class Link ([Link next]) ((bool m true)))) (Link m))");
  EXPECT_EQ(answers(program.name(), loop), (Answers{{1, "may"}}));
}

TEST(Where, SeesTheArgumentsAtEntryAndTheStateBeforeAContract) {
  const ScratchFile program(
      "(((class C ([int v]) ((pure int get (this $ v))"
      " (int add [int n] (requires (n > 0)) (ensures (result = (old (this @ get))))"
      "  (var int was := (this $ v) in (begin (this $ v := (was + n)) (n := 0) was)))))) (C add))");
  EXPECT_EQ(
      answers(program.name(), "((n = 5) and ((this @ get) = ((old (this @ get)) + 5)))").size(),
      1U);
  EXPECT_EQ(answers(program.name(), "(n = 0)"), Answers{});
}

TEST(Where, NamesThePlaceOfAnError) {
  const std::map<std::string, std::string> errors{
      {"((this $ frist) = null)", "--where:1:10: error: no field 'frist'"},
      {"(1 + 1)", "--where:1:1: error: a clause is true or false"},
      {"(result", "--where:1:1: error: '(' is never closed"},
      {"result = true", "--where:1:8: error: one expression is expected"},
      {"(this @ ship)", "a contract calls pure methods only"},
      {"(\"a\" = null)", "that the program lacks"}};
  for (const auto& [question, words] : errors) {
    const ToolRun run = heapsum({"run", kOrder, "--where", question});
    EXPECT_TRUE(run.exit_code == 2 && says(run, words)) << run.err;
  }
  EXPECT_EQ(heapsum({"run", kOrder, "--where", "true", "--format", "smt2"}).exit_code, 1);
}

TEST(Where, ListsTheFlowsThatAnInterpreterFinds) {
  const ToolRun run =
      shell("python3 -B " + kFolder + "judge_where.py \"$(command -v heapsum)\" --programs 60");
  ASSERT_EQ(run.exit_code, 0) << run.err;
  const json tally = json::parse(run.out);
  EXPECT_GT(tally.at("holds"), 60);
  EXPECT_LT(20 * tally.at("may").get<int>(), tally.at("complete paths").get<int>());
}

TEST(WhereInJava, ReadsJmlWithOldAndResult) {
  const Words pay{"--entry", "pay(Purse, int)"};
  const Answers same = answers(kTill, R"(\result && coins() == \old(coins()))", {}, pay);
  ASSERT_EQ(same.size(), 1U);
  const json plain = findings(kTill, pay).at("paths").at(same.begin()->first - 1U);
  EXPECT_EQ(plain.at("value"), "true");
  EXPECT_EQ(answers(kTill, R"(own == null || \result)", {}, pay).size(), 3U);
  EXPECT_EQ(answers(kTill, R"(own.coins > \old(own.coins))", {"--mode", "lazy"}, pay), Answers{});
}

TEST(WhereInJava, WorksForAConstructorAVoidMethodAndAStaticOne) {
  EXPECT_EQ(answers(kTill, "this.entries == 7", {}, {"--entry", "Till"}).size(), 1U);
  EXPECT_EQ(answers(kTill, R"(log[\old(entries)] == 4 && entries > \old(entries))", {},
                    {"--entry", "note"})
                .size(),
            1U);
  EXPECT_EQ(answers(kTill, R"(\result > a)", {}, {"--entry", "larger"}).size(), 1U);
}

TEST(WhereInJava, NamesThePlaceOfAnError) {
  const std::map<std::string, std::string> errors{
      {"own.cions > 0", "--where:1:5: error: cannot find symbol"},
      {"pay(own, 1)", "--where:1:1: error: a clause calls 'pay', which is not pure"}};
  for (const auto& [question, words] : errors) {
    const ToolRun run = heapsum({"run", kTill, "--entry", "note", "--where", question});
    EXPECT_TRUE(run.exit_code == 2 && says(run, words)) << run.err;
  }
}

}  // namespace
}  // namespace heapsum::testing::where_test
