// SPDX-License-Identifier: Apache-2.0
// heapsum compare with several programs, scopes and runs, and its tables for papers.
#include <string>

#include <gtest/gtest.h>

#include "json_schema.hpp"
#include "tool_run.hpp"

namespace heapsum::testing::tables_test {
namespace {

using nlohmann::json;

const std::string kList = "examples/lists/contains.javalite";
const std::string kTrees = "examples/papers/{bst,treemap}-invariant.javalite";

json compared(const std::string& words) {
  json all = json::parse(shell("heapsum compare --format json " + words).out);
  EXPECT_EQ(JsonSchema("comparison.schema.json").complaint(all), "");
  return all;
}

TEST(CompareTables, HaveThePublishedCountsInEachFormat) {
  const std::string line = "heapsum compare " + kTrees + " --modes lazy,summary --k 2 --format ";
  EXPECT_TRUE(says(shell(line + "text | tr -s ' '"), " 42 33\ntreemap-invariant 2 "));
  EXPECT_TRUE(says(shell(line + "markdown"), " | 42 | 33 |\n| treemap-invariant | 2 | "));
  EXPECT_TRUE(says(shell(line + "latex"), " & 122 & 73 \\\\\n\\hline\n\\end{tabular}\n"));
  EXPECT_EQ(shell(line + "csv | cut -d, -f8").out, "complete\n42\n33\n122\n73\n");
  EXPECT_EQ(shell(line + "html").exit_code, 1);
}

TEST(CompareTables, InLatexAreSplitToFitAPage) {
  const auto columns = [](const std::string& words) {
    return shell("heapsum compare --format latex " + words + " | grep -oP 'begin.tabular..\\K\\w+'")
        .out;
  };
  EXPECT_EQ(columns(kTrees + " --k 1 --modes summary"), "lrrrr\n");
  EXPECT_EQ(columns(kTrees + " --k 1"), "lrrrrr\nlrrrrr\nlrrrrr\n");
  EXPECT_EQ(columns(kList + " --k 1..40 --unwind 1 --modes summary"), "lrrrr\nlrrrr\n");
}

TEST(CompareTables, EscapeNames) {
  const ScratchFile file("(((class C () ((bool m true)))) (C m))", "a_b|c%.javalite");
  EXPECT_TRUE(says(heapsum({"compare", file.name(), "--format", "latex"}), "a\\_b$|$c\\% & "));
  EXPECT_TRUE(says(heapsum({"compare", file.name(), "--format", "markdown"}), "a\\_b\\|c% | "));
}

TEST(CompareScopes, HaveTheCountsOfRunWithoutABindingK) {
  const json rows =
      compared(kList + " --modes lazy --scope Node=1,4 --scope Data=1..2 --unwind 6").at("rows");
  ASSERT_EQ(rows.size(), 4U);
  for (const json& row : rows) {
    const json run = findings(kList, {"-q", "--mode=lazy", "--k=99", "--unwind=6", "--scope",
                                      "Node=" + row.at("scope").at("Node").dump(), "--scope",
                                      "Data=" + row.at("scope").at("Data").dump()});
    EXPECT_EQ(row.at("figures").at("paths"), run.at("stats").at("paths"));
  }
}

TEST(CompareScopes, AStopSkipsOnlyLargerBoundsOfTheSameProgram) {
  const json rows =
      compared(kList + " " + kList + " --modes lazy --scope Node=20,21 --k 1,20 --max-work 20000")
          .at("rows");
  EXPECT_EQ(rows.at(2).at("status"), "finished");
  EXPECT_EQ(rows.at(3).at("note"), "reached --max-work at Node=20, k 20");
  EXPECT_EQ(rows.at(5).at("status"), "max_work");
}

TEST(CompareRepeat, OfTwoRunsHasTheirMeanAsMedian) {
  const json time =
      compared(kList + " --modes lazy --k 2 --repeat 2").at("rows").at(0).at("cpu_seconds");
  EXPECT_EQ(time.at("runs"), 2);
  EXPECT_LE(time.at("min"), time.at("max"));
  EXPECT_DOUBLE_EQ(time.at("median").get<double>() * 2,
                   time.at("min").get<double>() + time.at("max").get<double>());
}

/// Lazy finds no B within k 0. Lazier never needs the object.
TEST(CompareFlows, ThatDifferAtABoundAreExplained) {
  const ScratchFile file(
      "(((class B () ()) (class A ([B b]) ((bool m ((this $ b) = null))))) (A m))");
  for (const char* format : {"text", "json", "markdown", "latex"}) {
    EXPECT_TRUE(says(heapsum({"compare", file.name(), "--k", "0", "--format", format}), "D15"));
    EXPECT_FALSE(says(heapsum({"compare", file.name(), "--k", "1", "--format", format}), "D15"));
  }
}

}  // namespace
}  // namespace heapsum::testing::tables_test
