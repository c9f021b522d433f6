// SPDX-License-Identifier: Apache-2.0
// The lines around a path: its bound, its overwritten writes, its example and its assumption; and --paths failing.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include "json_schema.hpp"
#include "tool_run.hpp"

namespace heapsum::testing::path_claims_test {
namespace {

using nlohmann::json;
using Words = std::vector<std::string>;

std::string program_of(const std::string& body) {
  return fmt::format(
      "(((class N ([N next] [N prev] [int n]) ((bool ok ((this $ n) > 0))\n"
      "(bool m [N a] [N b] [(array int) t] {})))) (N m))",
      body);
}

ToolRun run_of(const std::string& body, Words options = {}) {
  const ScratchFile program(program_of(body));
  options.insert(options.begin(), {"run", program.name()});
  return heapsum(options);
}

/// Returns the bound that the path which returns true names, or nothing.
std::string bound_of(const std::string& test, const Words& options) {
  const ScratchFile program(
      program_of("(begin (assume (t != null)) (if " + test + " true else false))"));
  const json all = findings(program.name(), options);
  EXPECT_EQ(JsonSchema("findings.schema.json").complaint(all), "");
  const auto path = std::ranges::find_if(
      all.at("paths"), [](const json& one) { return one.value("value", "") == "true"; });
  if (path == all.at("paths").end()) return "there is no such path";
  EXPECT_EQ(path->at("heaps_left_out"), path->contains("left_out_by"));
  return path->value(json::json_pointer("/left_out_by/option"), "");
}

const std::string kShortArray = "((t $ length) = 1)";

TEST(LargerInputs, AreLeftOutOnlyIfTheLaterTestsAdmitThem) {
  for (const char* sets : {"deferred", "listed"}) {
    const auto bound = [&](const std::string& test) {
      return bound_of(fmt::format("({} and {})", kShortArray, test), {"--k", "1", "--sets", sets});
    };
    EXPECT_EQ(bound("(((this $ next) $ next) = this)"), "");
    EXPECT_EQ(bound("(((this $ next) $ next) = null)"), "");
    EXPECT_EQ(bound("(((this $ next) $ next) != this)"), "--k 1");
  }
}

TEST(LargerInputs, AreNotLeftOutByATestThatOnlyTheBoundForces) {
  // Within the bound, the first two tests imply the third, and a new object fails it.
  const std::string test =
      "(and ((t $ length) = 1) (a = null) (b = null) ((this $ next) != this) "
      "((((this $ next) $ next) != this) and (((this $ next) $ next) != null)) "
      "(((this $ next) $ next) = (this $ next)))";
  EXPECT_EQ(bound_of(test, {"--k", "1"}), "");
}

TEST(LargerInputs, OfALazyPathAreOnlyLongerArrays) {
  const Words lazy{"--k", "1", "--mode", "lazy"};
  EXPECT_EQ(bound_of("(" + kShortArray + " and (((this $ next) $ next) != this))", lazy), "");
  EXPECT_EQ(bound_of("((t $ length) > 1)", lazy), "--max-array-length 3");
}

TEST(LargerInputs, NameTheScopeOrTheLengthThatBinds) {
  const Words scope{"--scope", "N=2", "--k", "none"};
  EXPECT_EQ(bound_of("(" + kShortArray + " and (a != b))", scope), "--scope N=2");
  EXPECT_EQ(bound_of("(" + kShortArray + " and (a = b))", scope), "");
  EXPECT_EQ(bound_of("((t $ length) > 2)", {}), "--max-array-length 3");
  EXPECT_EQ(bound_of("(((t $ length) > 2) and ((t $ length) < 4))", {}), "");
}

TEST(LargerInputs, HaveNoArrayOfNegativeLength) {
  const auto run = [](const std::string& test) {
    const ScratchFile program(fmt::format(
        "(((class N () ((bool m [(array int) s] [(array int) t] (begin (assume (and (s != null) "
        "(t != null) (s != t) {})) true))))) (N m))",
        test));
    return heapsum({"run", program.name(), "--paths", "not-excluded"});
  };
  const std::string mark = "are left out of this path by --max-array-length";
  EXPECT_FALSE(says(run("(((s $ length) + (t $ length)) = 2)"), mark));
  EXPECT_TRUE(says(run("(((s $ length) + (t $ length)) = 4)"), mark));
}

TEST(LargerInputs, AreOnlyPossibleOnAMergedPath) {
  const std::string text = "heapsum run examples/lists/contains.javalite ";
  EXPECT_TRUE(says(shell(text), "larger inputs are left out of this path by --k 3\n"));
  EXPECT_FALSE(says(shell(text), "may be left out"));
  EXPECT_TRUE(
      says(shell(text + "--merge all"), "larger inputs may be left out of this path by --k 3\n"));
}

TEST(OverwrittenWrites, AreInTextButNotInJson) {
  const std::string body =
      "(begin (assume (a = this)) (a $ n := 1) (a $ next := b) (this $ n := 2) true)";
  EXPECT_TRUE(says(run_of(body),
                   "  writes   - this.n := 1 (overwritten by write 2)\n"
                   "           1 this.next := b\n"
                   "           2 this.n := 2\n"))
      << run_of(body).out;
  const ScratchFile program(program_of(body));
  EXPECT_EQ(findings(program.name()).at("paths").at(0).at("writes").size(), 2U);
}

TEST(OverwrittenWrites, OfALongSeriesAreOnlyThoseThroughAnotherReference) {
  const ToolRun run = run_of(
      "(begin (this $ n := 1) (this $ n := 2) (this $ n := 3) (this $ n := 4) (this $ n := 5) "
      "(a $ n := 6) (assume ((this $ n) = 6)) true)",
      {"--paths", "not-excluded"});
  EXPECT_TRUE(says(run,
                   "  writes   - this.n := 5 (overwritten by write 1)\n"
                   "           1 this.n := 6\n"))
      << run.out;
}

TEST(OverwrittenWrites, ThatAreUndoneAreLeftOut) {
  EXPECT_FALSE(
      says(run_of("(var int old := (this $ n) in (begin (this $ n := 1) (this $ n := old) true))"),
           "writes"));
}

TEST(Example, NamesItsObjectsWithoutAccessPaths) {
  const ToolRun run =
      heapsum({"run", "proofs-tests/bench/textbook/dlist-reverse.javalite", "--path", "3"});
  EXPECT_TRUE(says(run,
                   "           this  List  head: obj1\n"
                   "           obj1  Node  prev: obj2, next: obj3\n"))
      << run.out;
  EXPECT_TRUE(says(run, "           this  List  head: obj3\n")) << run.out;
}

TEST(AssumedMethod, IsCitedInPlaceOfAGeneratedAssume) {
  const ToolRun run = run_of("(assume (a != b))", {"--assume-method", "N.ok"});
  for (const char* subject : {"this", "a", "b"})
    EXPECT_TRUE(says(
        run,
        fmt::format("excluded by an assumption at 1:50  --assume-method N.ok for {}\n", subject)))
        << run.out;
  EXPECT_TRUE(says(run, "(assume (a != b))\n"));
  EXPECT_FALSE(says(run, "@ ok"));
}

TEST(FailingPaths, KeepTheirNumbersAndTheTotals) {
  const std::string program = "examples/aliasing/two-names.javalite";
  const json all = findings(program);
  const json& paths = all.at("paths");
  for (const char* jobs : {"1", "3"}) {
    const json failing = findings(program, {"--paths", "failing", "-j", jobs});
    EXPECT_EQ(failing.at("paths"), json::array({paths.at(0), paths.at(1), paths.at(3)}));
    EXPECT_EQ(failing.at("stats").at("paths"), all.at("stats").at("paths"));
  }
  EXPECT_EQ(findings("examples/trees/bst.javalite", {"--paths", "failing"}).at("paths").size(), 0U);
  for (const char* other : {"--format smt2", "--path 2"})
    EXPECT_EQ(shell(fmt::format("heapsum run {} --paths failing {}", program, other)).exit_code, 1);
}

}  // namespace
}  // namespace heapsum::testing::path_claims_test
