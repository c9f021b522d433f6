// SPDX-License-Identifier: Apache-2.0
// The laws of containers and of collections under `check --keeps`: whom they blame, and what they count for.
#include <fmt/format.h>

#include "../ownership/outputs.hpp"
#include "java/java_tests.hpp"

namespace heapsum::testing::kept_laws_test {
namespace {

class KeptLaws : public ::testing::Test {
 protected:
  void SetUp() override { HS_NEEDS_JDK(); }

  void plant(const std::string& name, int fault) {
    file_ = name + ".java";
    ASSERT_EQ(folder_
                  .run(fmt::format("sed 's/FAULT = 0/FAULT = {}/' '{}' > {}", fault,
                                   (root() / "proofs-tests/cli/laws" / file_).string(), file_))
                  .exit_code,
              0);
  }
  [[nodiscard]] ToolRun check(const std::string& options = "") const {
    return folder_.run(fmt::format(
        "unset HEAPSUM_SECOND_OPINION; heapsum check {} --keeps --k 1 --unwind 2 --accept "
        "k,unwind,arrays --timeout 0 {} {}",
        file_, options.contains("-j") ? "" : "-j 1", options));
  }

  InputFolder folder_;
  std::string file_;
};

constexpr const char* kGuess = ", apart from 1 broken law that method names suggest";

TEST_F(KeptLaws, AGuessedMeaningIsShownWithItsCallsAndFailsOnlyOnRequest) {
  plant("Index", 1);
  const ToolRun run = check("--entry put");
  EXPECT_TRUE(gives(run, 0, "Index.java:23: warning: container law"));
  EXPECT_TRUE(gives(run, 0, "// expected"));
  EXPECT_TRUE(gives(run, 0, "put is assumed to set the value of a key"));
  EXPECT_TRUE(gives(run, 0, kGuess));
  EXPECT_TRUE(gives(check("--entry put --contents"), 10, "error: container law"));
}

TEST_F(KeptLaws, AnInterfaceMakesAWrongResultAViolation) {
  plant("Row", 1);
  const ToolRun run = check("--entry set");
  EXPECT_TRUE(gives(run, 10, "Row.java:31: error: collection law"));
  EXPECT_TRUE(gives(run, 10, "Row.set every size every size"));
}

using KeptLawsAtLength = KeptLaws;

TEST_F(KeptLawsAtLength, ACorrectClassBreaksNone) {
  for (const char* name : {"Index", "Row"}) {
    plant(name, 0);
    const ToolRun run = check();
    EXPECT_EQ(run.exit_code, 0) << run.out;
    EXPECT_FALSE(says(run, "broken law")) << run.out;
  }
}

TEST_F(KeptLawsAtLength, ASecondLookupTellsAWrongObserverFromAWrongChange) {
  plant("Index", 2);
  EXPECT_TRUE(gives(check(), 0, "Index.java:41: warning: container law"));
  plant("Index", 3);
  EXPECT_TRUE(gives(check(), 0, "Index.java:45: warning: container law"));
}

TEST_F(KeptLawsAtLength, ShowsNothingOfOtherMethodsOrWithoutCalls) {
  plant("Index", 3);
  for (const char* options : {"--entry put", "--exclude Index.remove", "--replay off",
                              "--second-opinion off", "--entry remove --max-work 20"})
    EXPECT_FALSE(says(check(options), "container law")) << options;
  plant("Row", 1);
  EXPECT_EQ(check("--exclude Row.set").exit_code, 0);
}

TEST_F(KeptLawsAtLength, LabelsAndBaselinesDecideWhetherItCounts) {
  plant("Index", 3);
  EXPECT_TRUE(gives(check("--fail-on law --write-baseline known.json"), 0, "error: container law"));
  EXPECT_EQ(check("--fail-on law").exit_code, 10);
  EXPECT_TRUE(gives(check("--fail-on law --baseline known.json"), 0, "passed: 1 defect is"));
  plant("Row", 1);
  EXPECT_TRUE(gives(check("--fail-on bug"), 0, "warning: collection law"));
}

TEST_F(KeptLawsAtLength, TheReportsCallAGuessAWarning) {
  plant("Index", 3);
  ASSERT_EQ(check("--report sarif=s --report junit-xml=x --report json=j").exit_code, 0);
  EXPECT_TRUE(gives(folder_.run("cat s"), 0, R"("level": "warning")"));
  EXPECT_TRUE(gives(folder_.run("cat x"), 0, "it fails, and is excused"));
  const ToolRun json = folder_.run("cat j");
  EXPECT_TRUE(gives(json, 0, R"("law": "container")"));
  EXPECT_FALSE(says(json, R"("verdict": "violation")"));
}

TEST_F(KeptLawsAtLength, GivesTheSameBytesWithMoreThreads) {
  plant("Index", 3);
  EXPECT_EQ(check("-j 3").out, check().out);
}

TEST_F(KeptLawsAtLength, ScanShowsAPutThatNeverUpdatesAlthoughNothingCountsTheKeys) {
  plant("Index", 1);
  const ToolRun run = folder_.run(
      "heapsum scan Index.java --search concrete --show law --fail-on law -j 1 --max-work 3000000");
  EXPECT_TRUE(gives(run, 10, "is assumed to get the new value"));
}

}  // namespace
}  // namespace heapsum::testing::kept_laws_test
