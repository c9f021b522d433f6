// SPDX-License-Identifier: Apache-2.0
// heapsum compare with --column, --stats and plots of several programs. `run` is the judge of a column.
#include <gtest/gtest.h>

#include "../reading/folder.hpp"
#include "json_schema.hpp"

namespace heapsum::testing::columns_test {
namespace {

using nlohmann::json;

const std::string kList = "heapsum compare examples/lists/contains.javalite ";
const std::string kListed = " --column 'listed: summary --sets listed' ";

json compared(const std::string& line) {
  json all = json::parse(shell(line + " --format json").out);
  EXPECT_EQ(JsonSchema("comparison.schema.json").complaint(all), "");
  return all;
}

TEST(Columns, HaveTheFiguresOfRunWithTheirRecordedConfiguration) {
  const std::string tree = " examples/trees/search-tree.javalite --k 2 ";
  const json all =
      compared("heapsum compare" + tree + "--assume-method Tree.rep-ok --modes summary" + kListed +
               "--column 'calls: summary --merge calls' --column 'all: summary --merge all' "
               "--column 'search: lazier# --invariant search' --column 'short: lazy --unwind 1'");
  std::vector<std::string> names;
  for (const json& row : all.at("rows")) {
    names.push_back(row.at("column"));
    const std::string line = "heapsum run -q --format json" + tree + "--mode " +
                             row.at("configuration").get<std::string>();
    const json stats = json::parse(shell(line).out).at("stats");
    for (const char* figure : {"paths", "states", "queries"})
      EXPECT_EQ(row.at("figures").at(figure), stats.at(figure)) << line;
  }
  EXPECT_EQ(names,
            (std::vector<std::string>{"summary", "listed", "calls", "all", "search", "short"}));
  EXPECT_EQ(all.at("rows").at(2).at("figures").at("paths").at("complete"), 10);  // 3 * 2^k - 2
  EXPECT_FALSE(all.contains("flow_differences"));
}

TEST(Columns, AndSharedOptionsAreRecordedInEachFormat) {
  for (const char* format : {"text", "csv", "json", "markdown", "latex", "html"}) {
    const std::string line = kList + "--k 1 --format " + format;
    EXPECT_TRUE(ends(shell(line + " --sets listed"), 0, "sets listed")) << format;
    EXPECT_TRUE(ends(shell(line + kListed), 0, "sets listed")) << format;
    EXPECT_FALSE(says(shell(line), "sets listed")) << format;
  }
}

TEST(Columns, OfOnePolicyAreStoppedAndEstimatedSeparately) {
  const json rows = compared(kList +
                             "--k 5,6 --max-work 5000 --estimate --column 'long: lazy' --column "
                             "'short: lazy --unwind 1'")
                        .at("rows");
  ASSERT_EQ(rows.size(), 4U);
  EXPECT_EQ(rows[2].at("status"), "skipped");
  EXPECT_EQ(rows[2].at("column"), "long");
  EXPECT_TRUE(rows[2].contains("estimate"));
  EXPECT_EQ(rows[3].at("status"), "finished");
  EXPECT_FALSE(rows[3].contains("estimate"));
}

TEST(Columns, HaveTheirFlowsComparedOnlyIfTheirOptionsKeepThem) {
  const std::string line = kList + "--k 2 --modes summary";
  EXPECT_TRUE(ends(shell(line + kListed), 0, "same k found equally many flows"));
  const ToolRun merged = shell(line + " --column 'merged: summary --merge all'");
  EXPECT_TRUE(ends(merged, 0, "the flows of merged are not compared"));
  EXPECT_FALSE(says(merged, "equally many flows"));
}

TEST(Columns, WithAMistakeAreRefused) {
  for (const auto& [column, words] :
       {std::pair("summary --sets listed", "a name, a colon and a policy"),
        {": lazy", "a name, a colon"},
        {"a: concrete", "the policies are lazy"},
        {"lazy: summary", "lazy already names"},
        {"listed: lazy", "listed already names"},
        {"a: lazy --merge all", "merges states, not lazy"},
        {"a: summary --sets x", "'x' is not one of"},
        {"a: lazy --invariant search", "no invariant is assumed"},
        {"a: lazy --k 2", "--column 'a: lazy --k 2': --k is not an option of a column"}})
    EXPECT_TRUE(ends(shell(kList + kListed + "--column '" + column + "'"), 1, words));
}

TEST(SolverStages, AreInTheTextOnlyWithStats) {
  EXPECT_FALSE(says(shell(kList), "closure"));
  for (const char* more :
       {"--stats", "examples/lists/reverse.javalite --stats", "--format csv", "--format json"})
    EXPECT_TRUE(ends(shell(kList + more), 0, "closure"));
}

ToolRun plotted(const std::string& line) {
  const ScratchFile file("", ".svg");
  return shell(line + " -q --plot " + file.name() + " && cat " + file.name());
}

TEST(ColumnPlot, NamesEachProgramAndConfiguration) {
  const ToolRun plot = plotted(kList + "examples/lists/reverse.javalite --unwind 3" + kListed);
  EXPECT_EQ(plot.err, "");
  for (const char* text : {"contains.javalite", "reverse.javalite", "Options: --unwind 3",
                           "Column listed: summary --sets listed"})
    EXPECT_TRUE(ends(plot, 0, text));
}

TEST(ColumnPlot, DrawsACurveWiderThanThoseThatLieOnIt) {
  const ToolRun three = plotted(kList + "--modes summary --column 'again: summary'" + kListed);
  for (const std::string width : {"8", "5", "2"})
    EXPECT_TRUE(ends(three, 0, "stroke-width=\"" + width + ".00\""));
  EXPECT_FALSE(says(plotted(kList + "--modes summary"), "stroke-width=\"5.00\""));
}

TEST(PapersTable, HasAllPublishedCounts) {
  const ToolRun table = shell("python3 examples/papers/table1.py");
  EXPECT_TRUE(ends(table, 0, "3731094   3731094  equal\n"));
  EXPECT_TRUE(ends(table, 0, "\n26 equal, 7 different, 2 not published\n"));
}

TEST(PapersTable, ShowsNoCountOfAStoppedRow) {
  EXPECT_TRUE(ends(shell("python3 examples/papers/table1.py --max-work 1000"), 0,
                   "15563         -  not finished\n"));
}

}  // namespace
}  // namespace heapsum::testing::columns_test
