// SPDX-License-Identifier: Apache-2.0
// --k none covers inputs of any depth, and only --unwind ends a run.
#include <gtest/gtest.h>

#include <heapsum/api.hpp>

#include "tool_run.hpp"

namespace heapsum::testing::any_depth_test {
namespace {

const std::string kList = "examples/lists/contains.javalite";

/// `far` fails only on a list with six distinct cells, and `ten` only on one with ten.
const std::string kRow = R"((((class Cell ([Cell next]) ())
  (class Row ([Cell first])
    ((bool far
       (var Cell c := (this $ first) in
         (begin (assume (c != null))
                (c := (c $ next)) (assume (c != null)) (c := (c $ next)) (assume (c != null))
                (c := (c $ next)) (assume (c != null)) (c := (c $ next)) (assume (c != null))
                (c := (c $ next)) (assume (c != null)) (assert ((c $ next) != null)))))
     (bool near (assert (((this $ first) = null) or (((this $ first) $ next) = ((this $ first) $ next)))))
     (bool ten
       (var int n := 0 in
         (var Cell c := (this $ first) in
           (begin (while (c != null) (begin (c := (c $ next)) (n := (n + 1)))) (assert (n != 10)))))))))
 (Row far)))";

TEST(AnyDepth, EachPolicyFindsAFailureBeyondTheDefaultDepth) {
  const ScratchFile row(kRow);
  for (const char* mode : {"summary", "lazy", "lazier", "lazier#"}) {
    const auto failures = [&](const char* k) {
      return findings(row.name(), {"--mode", mode, "--k",
                                   k})["stats"]["paths"]["by_outcome"]["assertion failure"];
    };
    EXPECT_EQ(failures("3"), 0) << mode;
    EXPECT_EQ(failures("none"), 1) << mode;
  }
}

TEST(AnyDepth, CheckIsSafeOnlyIfUnwindCutsNothing) {
  const ScratchFile row(kRow);
  const auto checked = [&](const char* entry, const char* unwind) {
    return heapsum({"check", row.name(), "--entry", entry, "--k", "none", "--unwind", unwind,
                    "--induction", "off"});
  };
  EXPECT_EQ(checked("Row.near", "4").exit_code, 0);
  EXPECT_EQ(checked("Row.far", "4").exit_code, 10);
  const ToolRun open = checked("Row.ten", "4");
  EXPECT_EQ(open.exit_code, 5);
  EXPECT_TRUE(says(open, "--unwind 4 cut")) << open.out;
  EXPECT_EQ(checked("Row.ten", "10").exit_code, 10);
}

TEST(AnyDepth, HasThePathsOfABoundThatNoRunReaches) {
  const auto none = findings(kList, {"--k", "none"});
  EXPECT_TRUE(none["options"]["k"].is_null());
  EXPECT_EQ(none["options"]["unwind"], 4);
  EXPECT_EQ(none["paths"], findings(kList, {"--k", "1000", "--unwind", "4"})["paths"]);
  for (const auto& reason : none["reasons"])
    EXPECT_TRUE(reason.get<std::string>().starts_with("--unwind 4 cut")) << reason;
}

TEST(AnyDepth, AFiniteScopeStillGivesTheDefaultOfUnwind) {
  const auto none = findings(kList, {"--k", "none", "--scope", "*=2", "-q"});
  EXPECT_EQ(none["options"], findings(kList, {"--scope", "*=2", "-q"})["options"]);
  EXPECT_EQ(none["options"]["unwind"], 7);
}

TEST(AnyDepth, IsHintedAtOnlyWhereTheCasesAtTheBoundMadeARunSlow) {
  const auto run = [](const char* k, const char* unwind) {
    return heapsum({"run", "proofs-tests/bench/textbook/bst-insert.javalite", "--k", k, "--unwind",
                    unwind, "-q", "--max-work", "6000000"});
  };
  const ToolRun slow = run("16", "17");
  EXPECT_NE(slow.err.find("only --k 16 forces; --k none"), std::string::npos) << slow.err;
  EXPECT_EQ(run("3", "4").err, "");
  const ToolRun many_paths = run("40", "17");
  EXPECT_TRUE(says(many_paths, "INCOMPLETE"));
  EXPECT_EQ(many_paths.err, "");
}

TEST(AnyDepth, DiffAgreesOnEachExample) {
  for (const std::string& example : example_programs()) {
    const ToolRun run =
        heapsum({"diff", example, "--k", "none", "--unwind", "1", "--accept", "unwind,arrays",
                 "--max-array-length", "2", "--max-work", "20000000"});
    EXPECT_EQ(run.exit_code, 0) << example << '\n' << run.out << run.err;
  }
}

TEST(AnyDepth, CompareHasARowWhoseKIsNull) {
  const std::vector<std::string> words{"compare", kList,    "--modes", "summary",
                                       "--k",     "none,2", "--format"};
  const auto in = [&](const char* format) {
    std::vector<std::string> all = words;
    all.emplace_back(format);
    return heapsum(all);
  };
  const auto rows = nlohmann::json::parse(in("json").out)["rows"];
  ASSERT_EQ(rows.size(), 2U);
  EXPECT_EQ(rows[0]["k"], 2);
  EXPECT_TRUE(rows[1]["k"].is_null());
  EXPECT_TRUE(says(in("csv"), ",summary,none,4,finished,"));
  EXPECT_TRUE(says(in("text"), "k 2 and none"));
  EXPECT_TRUE(says(heapsum({"compare", kList, "--k", "none", "--plot", "none.svg"}),
                   "--k needs a number besides none"));
}

TEST(AnyDepth, ARowIsNotSkippedForOneWithMoreIterationsThatWasStopped) {
  const auto rows =
      nlohmann::json::parse(heapsum({"compare", kList, "--modes", "lazy", "--k", "12,none",
                                     "--max-work", "100000", "--format", "json"})
                                .out)["rows"];
  EXPECT_EQ(rows[0]["status"], "max_work");
  EXPECT_EQ(rows[1]["status"], "finished");
}

TEST(AnyDepth, TheLibraryTakesItForEachQuestion) {
  api::Request ask;
  ask.text = kRow;
  ask.with_any_depth = true;
  EXPECT_EQ(std::get<api::Judgement>(api::check(ask)).verdict, api::Verdict::violation);
  EXPECT_TRUE(std::get<api::Exploration>(api::explore(ask)).reasons.empty());
  EXPECT_EQ(std::get<api::Agreement>(api::diff(ask)).verdict, "related");
  const auto rows = std::get<api::Comparison>(api::compare(ask, {"summary"}, {2})).rows;
  ASSERT_EQ(rows.size(), 2U);
  EXPECT_FALSE(rows[0].has_any_depth);
  EXPECT_TRUE(rows[1].has_any_depth);
  ask.k = 2;
  EXPECT_EQ(std::get<api::Error>(api::explore(ask)).kind, api::Error::Kind::request);
}

}  // namespace
}  // namespace heapsum::testing::any_depth_test
