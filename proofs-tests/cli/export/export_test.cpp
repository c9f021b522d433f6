// SPDX-License-Identifier: Apache-2.0
// Summaries for people and for machines: conditions, the graph in JSON, and SMT-LIB.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include "json_schema.hpp"
#include "tool_run.hpp"

namespace heapsum::testing::export_test {
namespace {

const std::string kUnion = "proofs-tests/bench/aliasing/union.javalite";

std::vector<std::string> pointer_programs() {
  std::vector<std::string> all{"aliasing/union", "aliasing/skip", "aliasing/reverse",
                               "aliasing/shelf"};
  for (const auto& file :
       std::filesystem::directory_iterator(root() / "proofs-tests/bench/textbook"))
    all.push_back("textbook/" + file.path().stem().string());
  std::ranges::sort(all);
  return all;
}

class PrintedConditions : public ::testing::TestWithParam<std::string> {};

TEST_P(PrintedConditions, AdmitExactlyTheInputsOfTheirPathsAndAreShort) {
  const ToolRun run = shell("python3 proofs-tests/cli/export/conditions.py proofs-tests/bench/" +
                            GetParam() + ".javalite");
  EXPECT_EQ(run.exit_code, 0) << run.err;
  EXPECT_TRUE(says(run, "inputs agree")) << run.out;
}

INSTANTIATE_TEST_SUITE_P(Textbook, PrintedConditions, ::testing::ValuesIn(pointer_programs()),
                         [](const auto& one) {
                           std::string name = one.param.substr(one.param.find('/') + 1);
                           std::ranges::replace(name, '-', '_');
                           return name;
                         });

TEST(Conditions, KeepATestThatOnlyTheBoundDecided) {
  const ScratchFile program(
      "(((class N ([N next]) ((int m (if ((this $ next) = null) 0 else (if ((this $ next) = this) "
      "1 else 2)))))) (N m))");
  const ToolRun run = heapsum({"run", program.name(), "--k", "0", "--path", "2"});
  EXPECT_TRUE(says(run, "this.next = this")) << run.out;
  // A larger input fails that test, so only the totals name the bound.
  EXPECT_FALSE(says(run, "left out of this path")) << run.out;
  EXPECT_TRUE(says(run, "--k 0 left larger input heaps out")) << run.out;
}

TEST(Conditions, HaveBracketsAroundADisjunctionInDot) {
  EXPECT_TRUE(says(heapsum({"run", kUnion, "--k", "2", "--format", "dot", "--sets", "listed"}),
                   "\\land (y = x or ("));
}

TEST(JsonGraph, TakesThePlaceOfWhatTextCutsOff) {
  const ScratchFile json("", ".json");
  const std::string program = "proofs-tests/bench/aliasing/reverse.javalite";
  const ToolRun text =
      heapsum({"run", program, "--sets=listed", "--k", "6", "--report", "json=" + json.name()});
  EXPECT_TRUE(says(text, " ..."));
  EXPECT_EQ(text.out, heapsum({"run", program, "--sets=listed", "--k", "6"}).out);
  const auto report = nlohmann::json::parse(shell("cat " + json.name()).out);
  for (const auto& path : report["paths"])
    EXPECT_EQ((path["condition"].dump() + path["heap"].dump()).find("..."), std::string::npos);
  EXPECT_EQ(report["paths"], findings(program, {"--sets=listed", "--k", "6", "-j", "2"})["paths"]);
  EXPECT_EQ(JsonSchema("findings.schema.json").complaint(findings(program)), "");
}

TEST(JsonGraph, CompletesTheFormulasOfEffects) {
  const std::string program = "proofs-tests/bench/aliasing/reverse.javalite";
  const auto report = nlohmann::json::parse(
      heapsum({"effects", program, "--sets=listed", "--k", "6", "--format", "json"}).out);
  EXPECT_NE(report.dump().find(" #"), std::string::npos);
  for (const auto& path : report["paths"]) {
    EXPECT_EQ((path["condition"].dump() + path["objects"].dump()).find("..."), std::string::npos);
    EXPECT_TRUE(path.contains("graph"));
  }
  EXPECT_EQ(JsonSchema("effects.schema.json").complaint(report), "");
}

TEST(JsonGraph, CompletesTheConditionOfADefect) {
  const ScratchFile program(R"((((class Main ()
    ((bool mix [int x] [int y] (var int i := 0 in (begin
      (while (i < 60) (begin (x := ((x ^ y) + x)) (i := (i + 1))))
      (assert (x != 0))
      true))))))
    (Main mix)))",
                            ".javalite");
  const auto report = nlohmann::json::parse(
      heapsum({"check", program.name(), "--sets=listed", "--unwind", "70", "--format", "json"})
          .out);
  const auto& defect = report.at("defects").at(0);
  EXPECT_EQ(defect["condition"].dump().find("..."), std::string::npos);
  EXPECT_GT(defect.at("graph").at("nodes").size(), 60U);
  EXPECT_EQ(JsonSchema("check.schema.json").complaint(report), "");
}

TEST(SmtExport, HasAVersionAndTheSameBytesOnTwoThreads) {
  const std::string text = heapsum({"run", kUnion, "--format", "smt2"}).out;
  EXPECT_TRUE(text.starts_with("; heapsum summary, format version 1\n"));
  EXPECT_EQ(text, heapsum({"run", kUnion, "--format", "smt2", "-j", "2"}).out);
}

TEST(SmtExport, OfSomePathsDoesNotDefineTheBounds) {
  for (const char* option : {"--max-paths=3", "-q"}) {
    const ToolRun run = heapsum({"run", kUnion, "--format", "smt2", option});
    EXPECT_TRUE(says(run, "/explored"));
    EXPECT_FALSE(says(run, "within-bounds"));
  }
}

TEST(SmtExport, NamesWhatItCannotExpress) {
  const ScratchFile rest("(((class C () ((float m [float a] [float b] (a % b))))) (C m))");
  const std::map<std::string, std::string> refused{{rest.name(), "remainder"},
                                                   {kUnion + " --merge all", "merged paths"},
                                                   {kUnion + " --mode lazy", "--mode"},
                                                   {"examples/java/SortedList.java", "--entry"}};
  for (const auto& [arguments, reason] : refused) {
    const ToolRun run = shell("heapsum run --format smt2 " + arguments);
    EXPECT_EQ(run.exit_code, 1) << arguments;
    EXPECT_NE(run.err.find(reason), std::string::npos) << run.err;
  }
}

void expect_answers(const std::string& source, const std::string& question,
                    const std::string& answers) {
  const ScratchFile program(source), file(question, ".smt2");
  for (const char* solver : {"z3 -in", "cvc5 --incremental --lang smt2"})
    EXPECT_EQ(shell(fmt::format("heapsum run {} --format smt2 | cat - {} | {}", program.name(),
                                file.name(), solver))
                  .out,
              answers)
        << solver << source;
}

TEST(SmtExport, DefinesEachNameUnlessItIsLargeAndItsFirstLinesSaySo) {
  const std::string small = heapsum({"run", kUnion, "--format", "smt2", "--k", "1"}).out;
  EXPECT_EQ(small.find("(declare-fun Sets.union/"), std::string::npos);
  const std::string large = heapsum({"run", kUnion, "--format", "smt2", "--k", "4"}).out;
  EXPECT_NE(large.find("(declare-fun Sets.union/"), std::string::npos);
  EXPECT_EQ(lines_of(large).at(0), lines_of(small).at(0));
  EXPECT_NE(lines_of(large).at(2).find("(reset-assertions)"), std::string::npos);
}

TEST(SmtSolver, KeepsTheMeaningOfNamesAfterResetAssertions) {
  const ScratchFile queries(
      "(assert Node.insert/1/condition) (check-sat) (reset-assertions) (assert (and "
      "Node.insert/1/condition Node.insert/2/condition)) (check-sat)",
      ".smt2");
  EXPECT_EQ(shell("heapsum run examples/lists/splice.javalite --format smt2 | cat - " +
                  queries.name() + " | z3 -in")
                .out,
            "sat\nunsat\n");
}

TEST(SmtSolver, ReadsNamesThatAreItsOwnWordsOrNotAscii) {
  expect_answers(
      "(((class fp ([int add] [int größe]) ((int ite [int let] ((this $ add) + (this $ größe)))))) "
      "(fp ite))",
      "(assert (distinct fp.ite/result (bvadd (fp$add fp.ite$this) (fp$gr%C3%B6%C3%9Fe "
      "fp.ite$this)))) (check-sat)",
      "unsat\n");
}

TEST(SmtSolver, ComputesWithFloatsAsJavaDoes) {
  for (const char* fact :
       {"((((a + a) * a) - (a / 2.0)) = 9.0)", "((sqrt a) = 1.5)", "((abs (1.0 - a)) < a)",
        "((int (0.0 - a)) = -2)", "((int (a * 1e30)) = 2147483647)",
        "((long (sqrt (0.0 - a))) = 0L)", "((float a) = 2.25f)", "((double (int a)) = 2.0)",
        "((byte (a * 100.0)) = -31)"})
    expect_answers(fmt::format("(((class C () ((bool m [double a] {})))) (C m))", fact),
                   "(assert (= C.m$a ((_ to_fp 11 53) RNE 2.25))) (check-sat) (assert (not "
                   "C.m/result)) (check-sat)",
                   "sat\nunsat\n");
}

}  // namespace
}  // namespace heapsum::testing::export_test
