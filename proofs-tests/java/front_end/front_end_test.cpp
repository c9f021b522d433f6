// SPDX-License-Identifier: Apache-2.0
// Java gets the engine of Javalite: only the text of a lowered program decides its search.
#include <regex>

#include <gtest/gtest.h>

#include <heapsum/projects/java_options.hpp>
#include <heapsum/task/linking.hpp>

#include "../../cli/reading/folder.hpp"
#include "tool_run.hpp"

namespace heapsum::testing::front_end_test {
namespace {

const std::string kTwins = "proofs-tests/java/front_end/Twins.java",
                  kMixed = "proofs-tests/java/front_end/Mixed.java";

nlohmann::json search_of(const nlohmann::json& run) {
  nlohmann::json search{run["stats"]["sets"], run["stats"]["queries"], run["stats"]["steps"]};
  for (const auto& path : run["paths"]) search.push_back(path["outcome"]);
  return search;
}

void expect_same_search(const std::string& file, const std::string& entry,
                        const std::string& text) {
  const nlohmann::json java = findings(file, {"--entry", entry, "--k", "2"});
  EXPECT_EQ(java["stats"]["sets"], "deferred") << entry;
  EXPECT_EQ(search_of(findings(ScratchFile(text).name(), {"--k", "2"})), search_of(java)) << entry;
}

TEST(FrontEnds, AClassAndItsLoweredTextHaveTheSamePathsAndQueries) {
  for (const char* entry : {"together", "hasCycle", "reverse", "moveToFront", "removeAll", "merge",
                            "swapPairs", "insert", "successor", "sameShape"})
    expect_same_search(kTwins, entry, heapsum({"lower", kTwins, "--entry", entry}).out);
}

TEST(FrontEnds, ALoweredTextFromBeforeTheAttributeKeepsItsIntrinsics) {
  const std::string text = heapsum({"lower", kMixed, "--entry", "renamed"}).out,
                    stored = std::regex_replace(text, std::regex(":intrinsic"), "");
  EXPECT_NE(stored, text);
  expect_same_search(kMixed, "renamed", text);
  expect_same_search(kMixed, "renamed", stored);
}

TEST(FrontEnds, TheNameOfAClassMakesNoIntrinsic) {
  const ScratchFile program(
      "(((class HeapsumIntrinsics () ((static bool both [bool a] [bool b] (not a))"
      " (static bool m (assert (HeapsumIntrinsics @ both true true)))))) (HeapsumIntrinsics m))");
  EXPECT_EQ(heapsum({"check", program.name()}).exit_code, 10);
}

// The bound admits "nulls". Below that, only lazy knows the length of this string, and is not cut.
TEST(FrontEnds, StringsBehindAnAliasedWriteAgreeWithLazyInitialization) {
  const ToolRun run =
      heapsum({"diff", kMixed, "--sets=deferred", "--entry", "renamed", "--k", "1",
               "--max-array-length", "5", "--unwind", "7", "--accept", "unwind,arrays"});
  EXPECT_EQ(run.exit_code, 0) << run.out;
}

TEST(FrontEnds, OperationsOnStringsHaveTheSameWitnessesWithBothSets) {
  const auto witnesses = [](const char* sets) {
    const nlohmann::json run =
        findings(kMixed, {"--entry", "renamed", "--witness", "--sets", sets});
    std::vector<std::string> all;
    for (const auto& path : run["paths"])
      if (path["outcome"] == "returned")
        all.push_back(path["value"].dump() + path["witness_in_java"].dump());
    return all;
  };
  EXPECT_EQ(witnesses("deferred").size(), 3U);
  EXPECT_EQ(witnesses("deferred"), witnesses("listed"));
}

TEST(FrontEnds, AForEachLoopNamesItsArrayAndKeepsItsFingerprint) {
  const ToolRun run = heapsum({"check", kMixed, "--entry", "largest", "--format", "sarif"});
  EXPECT_TRUE(says(run, "heights.length")) << run.out;
  EXPECT_TRUE(says(run, "a8303da9b6baa77a")) << "of version 0.3";
}

TEST(FrontEnds, RunLowersOnlyWhatIsNearItsPaths) {
  programs::Wanted wanted;
  programs::use_java(wanted);
  wanted.program = root() / kMixed;
  wanted.entry = "rarelyFormats";
  EXPECT_LT(task::read_for(wanted, {}).value().program.exprs.size() * 5,
            programs::read(wanted, 0).value().program.exprs.size());
  EXPECT_TRUE(says(heapsum({"run", kMixed, "--entry", wanted.entry}), "every input is covered"));
}

TEST(FrontEnds, AWalkOverLinksHasDeferredSetsBesideStringsAndArrays) {
  for (const char* entry : {"find", "descend"}) {
    const nlohmann::json run =
        findings(kMixed, {"--entry", entry, "--k", "5", "--max-work", "500000"});
    EXPECT_EQ(run["stats"]["sets"], "deferred") << entry;
    EXPECT_EQ(run["complete"], true) << entry;
  }
}

TEST(FrontEnds, EquivLowersTheLibraryAsFarAsItsPathsNeedIt) {
  const InputFolder folder;
  for (const std::string side : {"old", "new"})
    folder.write(side + "/Days.java",
                 std::regex_replace(R"(public class Days {
      public static int dead(int n) { return (n & 1) == 2 ? java.time.LocalDate.parse("2001-02-03").getYear() : TWICE; }
      public static int same(int n) { return String.format("%d-%s", 7, "a").length() + TWICE; }
      public static int other(int n) { int m = 6 / TWICE; return n == 3 ? String.format("%d-%s", 7, "a").length() * m : 0; }
    })",
                                    std::regex("TWICE"), side == "old" ? "n + n" : "2 * n"));
  const std::string command = "heapsum equiv old new --replay off --timeout 0 --entry Days.";
  const ToolRun dead = folder.run(command + "dead");
  EXPECT_EQ(dead.exit_code, 0) << dead.out;
  EXPECT_FALSE(says(dead, "MathContext")) << "only code far from its paths uses that class";
  EXPECT_EQ(folder.run(command + "same").exit_code, 0);
  const ToolRun other = folder.run(command + "other");
  EXPECT_TRUE(says(other, "returns 15") && says(other, "returns 27")) << other.out;
}

TEST(FrontEnds, Z3ReadsTheSummaryOfAJavaMethod) {
  const auto answer = [](const std::string& claim) {
    return shell("(heapsum run " + kTwins +
                 " --entry swapPairs --format smt2; echo '(assert (and (= Twins.swapPairs/outcome "
                 "returned) (distinct Twins.swapPairs$a null) " +
                 claim + ")) (check-sat)') | z3 -in")
        .out;
  };
  EXPECT_EQ(answer("(distinct Twins.swapPairs/result Twins.swapPairs$a)"), "sat\n");
  EXPECT_EQ(answer("(= Twins.swapPairs/result null)"), "unsat\n");
}

}  // namespace
}  // namespace heapsum::testing::front_end_test
