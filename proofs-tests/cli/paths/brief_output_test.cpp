// SPDX-License-Identifier: Apache-2.0
// heapsum run: --brief, --paths not-excluded, and the paths that several threads print while they search.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include "json_schema.hpp"
#include "tool_run.hpp"

namespace heapsum::testing::brief_output_test {
namespace {

using nlohmann::json;

const std::string kTree = "examples/trees/search-tree.javalite";

json tree_paths(std::vector<std::string> more) {
  more.insert(more.end(), {"--assume-method", "Tree.rep-ok", "--k", "2"});
  return findings(kTree, std::move(more));
}

TEST(BriefJson, HasTheSamePathsWithoutDecisionsAndGraphs) {
  for (const char* mode : {"summary", "lazy"}) {
    const json whole = tree_paths({"--mode", mode}),
               brief = tree_paths({"--mode", mode, "--brief"});
    EXPECT_EQ(JsonSchema("findings.schema.json").complaint(brief), "");
    ASSERT_EQ(brief.at("paths").size(), whole.at("paths").size());
    for (std::size_t i = 0; i < whole.at("paths").size(); ++i) {
      const json &own = brief.at("paths").at(i), &other = whole.at("paths").at(i);
      EXPECT_FALSE(own.contains("decisions") || own.contains("graph"));
      EXPECT_EQ(own.contains("heap"), !own.contains("writes") && own.at("outcome") != "excluded" &&
                                          own.at("outcome") != "cut");
      for (const char* key : {"number", "outcome", "condition", "writes", "result", "where"})
        EXPECT_EQ(own.value(key, json()), other.value(key, json())) << mode << i << key;
    }
  }
}

TEST(BriefJson, AloneMayLackTheDecisionsByTheSchema) {
  json brief = tree_paths({"--brief"});
  brief.erase("brief");
  EXPECT_NE(JsonSchema("findings.schema.json").complaint(brief), "");
}

TEST(BriefJson, IsRefusedForDot) {
  EXPECT_TRUE(says(heapsum({"run", kTree, "--k", "1", "--brief", "--format", "dot"}),
                   "no report is text or JSON"));
}

TEST(NotExcluded, KeepsTheOtherPathsWithTheirNumbersOnAnyNumberOfThreads) {
  const json all = tree_paths({});
  json others = json::array();
  for (const json& path : all.at("paths"))
    if (path.at("outcome") != "excluded") others.push_back(path);
  ASSERT_LT(others.size(), all.at("paths").size());
  for (const char* jobs : {"1", "3"}) {
    const json some = tree_paths({"--paths", "not-excluded", "-j", jobs});
    EXPECT_EQ(some.at("paths"), others) << jobs;
    EXPECT_EQ(some.at("stats").at("paths"), all.at("stats").at("paths"));
  }
}

TEST(NotExcluded, IsRefusedWhereItCannotApply) {
  for (const char* other : {"--format smt2", "--path 2"})
    EXPECT_EQ(shell(fmt::format("heapsum run {} --paths not-excluded {}", kTree, other)).exit_code,
              1);
  EXPECT_TRUE(says(heapsum({"run", kTree, "--paths", "some"}), "first N, not-excluded"));
}

TEST(HugeReport, HintsAtTheOptionsThatShortenIt) {
  const std::string run = "heapsum run --assume-method Tree.rep-ok --k 4 --max-paths 3000 " + kTree;
  const ToolRun whole = shell(run + " --format json >/dev/null");
  EXPECT_TRUE(says(whole, "hint: --brief") && says(whole, "hint: --paths not-excluded"))
      << whole.err;
  EXPECT_FALSE(
      says(shell(run + " --format json --brief --paths not-excluded >/dev/null"), "--brief"));
}

TEST(SeveralThreads, PrintPathsOfASearchThatDoesNotEnd) {
  const ScratchFile out("", ".txt");
  const ToolRun run = shell(fmt::format(
      "heapsum run examples/lists/contains.javalite --mode lazy --k 30 --timeout 0 -j 2 >{0} & "
      "await '^path 50 ' {0} && echo printed; kill $!; wait",
      out.name()));
  EXPECT_EQ(run.out, "printed\n") << run.err;
}

}  // namespace
}  // namespace heapsum::testing::brief_output_test
