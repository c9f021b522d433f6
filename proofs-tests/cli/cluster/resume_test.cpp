// SPDX-License-Identifier: Apache-2.0
// A job that is killed at a seeded point and resumed prints the bytes of an unbroken one.
#include <random>

#include "ranks.hpp"

namespace heapsum::testing::resume_test {
namespace {

// The checkpoint has the paths, so its size measures the progress.
const std::string kRun = "run contains.javalite --k 5 --mode lazy --timeout 0";

class Resume : public ::testing::Test {
 protected:
  void SetUp() override {
    ASSERT_EQ(folder_
                  .run(fmt::format(
                      "cp {0}/lists/contains.javalite {0}/java/LinkedStack.java . && cp -r "
                      "{0}/versions . && cp {1} .",
                      in_tree("examples"), in_tree("proofs-tests/java/scan/cases/Account.java")))
                  .exit_code,
              0);
  }

  [[nodiscard]] ToolRun run(const std::string& line) const { return folder_.run(line); }
  [[nodiscard]] std::uint64_t size_of(const std::string& file) const {
    return std::stoull(run("stat -c %s " + file).out);
  }

  void kill_and_resume(int victim) const {
    const ToolRun whole = run(on_ranks(1, kRun + " --checkpoint whole --stats -o unbroken"));
    ASSERT_EQ(run("heapsum " + kRun + " > expected").exit_code, 0);
    std::mt19937 random(static_cast<unsigned>(victim) + 1);
    for (int round = 0; round < 2; ++round) {
      // The job is resumed from the first kill, and killed again.
      const std::uint64_t point =
          size_of("whole") * (5 + 25 * static_cast<unsigned>(round) + random() % 15) / 100;
      // After the loss of a rank, mpirun itself sometimes waits for ever, although all ranks have ended.
      const ToolRun killed = run(fmt::format(
          "touch c; timeout -s KILL 120 {0} -n 3 "
          "sh -c 'echo $$ > pid$OMPI_COMM_WORLD_RANK; exec heapsum-mpi {1} "
          "--checkpoint c --resume -o /dev/null' </dev/null & "
          "while kill -0 $! && [ $(stat -c %s c) -lt {2} -o ! -s pid{3} ]; do sleep 0.002; done; "
          "kill -KILL $(cat pid{3}); wait $!; code=$?; rm pid?; exit $code",
          kMpirun, kRun, point, victim));
      ASSERT_NE(killed.exit_code, 0);
    }
    ASSERT_EQ(run("cp c again").exit_code, 0);
    const ToolRun rest = run(on_ranks(2, kRun + " --checkpoint c --resume --stats -o /dev/null"));
    EXPECT_LT(sum_over_ranks(rest.err, "steps"), sum_over_ranks(whole.err, "steps")) << rest.err;
    for (const std::string& line : {on_ranks(2, kRun + " --checkpoint again --resume"),
                                    "heapsum " + kRun + " --checkpoint c --resume"})
      EXPECT_EQ(run(line + " | cmp - expected").exit_code, 0) << line;
  }

  /// A kill leaves a prefix of the file.
  void cut_and_resume(const std::string& command) const {
    const ToolRun plain = run("heapsum " + command);
    const ToolRun whole = run("heapsum " + command + " --checkpoint c --stats");
    EXPECT_EQ(without_timings(whole.out), without_timings(plain.out));
    ASSERT_EQ(run(fmt::format("truncate -s {} c", size_of("c") * 2 / 3)).exit_code, 0);
    std::vector<std::uint64_t> units{sum_over_ranks(whole.err, "units?")};
    for (int round = 0; round < 2; ++round) {
      const ToolRun resumed = run("heapsum " + command + " --checkpoint c --resume --stats");
      EXPECT_EQ(resumed.exit_code, plain.exit_code) << resumed.err;
      EXPECT_EQ(without_timings(resumed.out), without_timings(plain.out));
      units.push_back(sum_over_ranks(resumed.err, "units?"));
    }
    EXPECT_GE(units[0], units[1]);
    EXPECT_GT(units[1], 0U);
    EXPECT_EQ(units[2], 0U);
  }

 private:
  InputFolder folder_;
};

TEST_F(Resume, AJobThatLosesAHelperGoesOnWithTheSameBytes) { kill_and_resume(2); }
TEST_F(Resume, AJobThatLosesRankZeroGoesOnWithTheSameBytes) { kill_and_resume(0); }

TEST_F(Resume, CompareGoesOnFromItsRows) {
  cut_and_resume("compare contains.javalite --format json");
}
TEST_F(Resume, CheckGoesOnFromItsMethods) {
  cut_and_resume("check LinkedStack.java --max-work 20000000 -v");
}
TEST_F(Resume, ScanGoesOnFromItsMethods) {
  cut_and_resume("scan Account.java --timeout 0 --show all");
}
TEST_F(Resume, EquivGoesOnFromItsMethods) {
  cut_and_resume("equiv versions/old versions/new --timeout 0 --format html");
}

TEST_F(Resume, TheCountsOfAMergedRunAreThoseOfAnUnbrokenOne) {
  const std::string command = "heapsum run " + in_tree("examples/trees/search-tree.javalite") +
                              " --assume-method Tree.rep-ok --k 4 --merge calls --format json";
  const std::string expected = without_timings(run(command).out);
  ASSERT_EQ(run(command + " -j 3 --checkpoint c > /dev/null").exit_code, 0);
  ASSERT_EQ(run(fmt::format("truncate -s {} c", size_of("c") / 2)).exit_code, 0);
  EXPECT_TRUE(without_timings(run(command + " --checkpoint c --resume").out) == expected);
}

TEST_F(Resume, ARunThatReachesItsTimeoutGoesOnWithALongerOne) {
  const std::string command = "heapsum run contains.javalite --k 7 --mode lazy -q";
  ASSERT_EQ(run(command + " --timeout 0.05 --checkpoint c").exit_code, 0);
  EXPECT_EQ(run(command + " --timeout 0 --checkpoint c --resume -j 2").out,
            run(command + " --timeout 0").out);
}

TEST_F(Resume, AnotherProgramOrOtherOptionsAreRefusedAndTheFileStays) {
  const std::string command = "heapsum run contains.javalite -q --checkpoint c";
  ASSERT_EQ(run(command + " --k 2 && cp c kept").exit_code, 0);
  EXPECT_TRUE(
      ends(run(command + " --k 2"), 2, "c: error: cannot use this checkpoint: it exists already"));
  EXPECT_TRUE(ends(run(command + " --k 3 --resume"), 2,
                   "other options\n  hint: they were: run contains.javalite --k 2"));
  EXPECT_TRUE(ends(run("echo '; edited' >> contains.javalite; " + command + " --k 2 --resume"), 2,
                   "another program"));
  EXPECT_EQ(run("cmp c kept").exit_code, 0);
}

TEST_F(Resume, AFileOfAnotherKindIsNotOverwritten) {
  EXPECT_TRUE(ends(run("heapsum run contains.javalite --checkpoint Account.java --resume"), 2,
                   "it is another kind of file"));
  EXPECT_EQ(
      run("cmp Account.java " + in_tree("proofs-tests/java/scan/cases/Account.java")).exit_code, 0);
}

TEST_F(Resume, WhatCannotBeResumedIsRefusedBeforeAnyWork) {
  EXPECT_TRUE(
      ends(run("heapsum run contains.javalite --resume"), 1, "--resume needs --checkpoint"));
  EXPECT_TRUE(ends(run("heapsum run - --checkpoint c < contains.javalite"), 1, "standard input"));
  EXPECT_TRUE(ends(run("heapsum run contains.javalite --max-paths 3 --checkpoint c"), 2,
                   "--checkpoint: this run needs its paths in order"));
}

}  // namespace
}  // namespace heapsum::testing::resume_test
