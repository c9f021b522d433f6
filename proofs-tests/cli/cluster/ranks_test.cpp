// SPDX-License-Identifier: Apache-2.0
// heapsum-mpi prints the bytes of heapsum -j 1. Its helpers read only their copy of the input.
#include <initializer_list>

#include "ranks.hpp"

namespace heapsum::testing::ranks_test {
namespace {

const std::string kEndless = "run examples/lists/contains.javalite --k 200 --mode lazy -q";

void expect_same_bytes(const std::string& command, int exit_code,
                       std::initializer_list<int> counts = {1, 2, 3, 8},
                       const std::string& folder = ".") {
  const auto run = [&](const std::string& line) {
    return shell(fmt::format("cd '{}' && {}", folder, line));
  };
  const ToolRun one = run(fmt::format("heapsum {} -j 1", command));
  ASSERT_EQ(one.exit_code, exit_code) << one.err;
  ASSERT_FALSE(one.out.empty());
  for (const int ranks : counts) {
    const ToolRun many = run(on_ranks(ranks, command));
    EXPECT_EQ(many.exit_code, exit_code) << ranks << " ranks\n" << many.err;
    EXPECT_TRUE(without_timings(many.out) == without_timings(one.out)) << ranks << " ranks\n"
                                                                       << many.out.substr(0, 3000);
    EXPECT_EQ(many.err, one.err) << ranks << " ranks";
  }
}

std::string path_of(const InputFolder& folder) { return lines_of(folder.run("pwd").out).at(0); }

TEST(Ranks, RunPrintsTheSameBytes) {
  expect_same_bytes("run examples/lists/contains.javalite --k 4 --mode lazy", 0);
}

TEST(Ranks, AMergedRunPrintsTheSameJson) {
  expect_same_bytes(
      "run examples/trees/search-tree.javalite --assume-method Tree.rep-ok --k 3 --merge calls "
      "--witness --format json",
      0, {3});
}

TEST(Ranks, ARunOfJavaByItsAbsoluteNamePrintsTheSameBytes) {
  expect_same_bytes("run " + in_tree("examples/java/LinkedStack.java") + " --entry pop -v", 0, {2});
}

TEST(Ranks, ComparePrintsTheSameTable) {
  expect_same_bytes(
      "compare examples/lists/contains.javalite --k 1..4 --max-work 3000 --format json", 0);
}

TEST(Ranks, CheckPrintsTheSameReport) {
  expect_same_bytes("check examples/java/LinkedStack.java --timeout 0 -v", 10);
}

TEST(Ranks, ViewDividesItsVerdicts) {
  expect_same_bytes("view examples/java/LinkedStack.java --timeout 0 --report json", 0, {2});
}

TEST(Ranks, ScanPrintsTheSameReport) {
  expect_same_bytes("scan proofs-tests/java/scan/cases/Account.java --timeout 0 --show all -v", 10);
}

TEST(Ranks, EquivPrintsTheSameReport) {
  expect_same_bytes("equiv examples/versions/old examples/versions/new --timeout 0 -v", 10);
}

TEST(Ranks, ThreadsWorkInsideEachRank) {
  const std::string command = "run examples/lists/contains.javalite --k 5 --mode lazy";
  const ToolRun many = shell(on_ranks(2, command + " -j 3"));
  EXPECT_TRUE(many.out == shell("heapsum " + command).out);
}

TEST(Ranks, HelpersGetTheSourcesThatJavacFindsByItself) {
  const InputFolder folder;
  folder.write("src/p/Use.java",
               "package p; public class Use { int f(int n) { return q.Share.of(n); }\n"
               "int g(int n) { return q.Share.of(n + 1); }\n//@ ensures \\result > 0;\n"
               "int h(int n) { return n; } }");
  folder.write("src/q/Share.java",
               "package q; public class Share { public static int of(int n) { return 9 / n; } }");
  const std::string home = path_of(folder);
  expect_same_bytes("check " + home + "/src/p/Use.java --timeout 0 --report json", 10, {3}, home);
}

TEST(Ranks, HelpersGetABuiltProjectWithItsDependencies) {
  const InputFolder folder;
  folder.write("lib/Share.java",
               "package q; public class Share { public static int of(int n) { return n - 3; } }");
  folder.write("shop/pom.xml", "<project/>");
  folder.write(
      "shop/src/main/java/p/Use.java",
      "package p; public class Use {\nint f(int n) { return 9 / q.Share.of(n); }\n"
      "int g(int n) { return q.Share.of(n); }\nint h(int n) { return 9 / q.Share.of(-n); } }");
  ASSERT_EQ(
      folder
          .run("javac -d lib/out lib/Share.java && jar cf lib/q.jar -C lib/out . && javac -g -cp "
               "lib/q.jar -d shop/target/classes shop/src/main/java/p/Use.java && echo "
               "$PWD/lib/q.jar > shop/target/classpath.txt")
          .exit_code,
      0);
  expect_same_bytes("check shop --timeout 0 --replay off -v", 10, {3}, path_of(folder));
}

TEST(Ranks, HelpersGetTheRevisionOfEquiv) {
  const InputFolder folder;
  ASSERT_EQ(folder
                .run(fmt::format("git init -q && cp {0}/old/Account.java . && git add . && git -c "
                                 "user.name=t -c user.email=t@localhost commit -qm old && cp "
                                 "{0}/new/Account.java .",
                                 in_tree("examples/versions")))
                .exit_code,
            0);
  expect_same_bytes("equiv --git HEAD Account.java --timeout 0 --replay off", 10, {2},
                    path_of(folder));
}

TEST(Ranks, StatsShowEachRankAndTheStepsAddUp) {
  const std::string command = "run examples/lists/contains.javalite --k 6 --mode lazy -q";
  const ToolRun many = shell(on_ranks(3, command + " --stats"));
  EXPECT_TRUE(std::regex_search(
      many.err,
      std::regex(
          R"(rank 2: \d+ units?, [\d.]+ s busy, [\d.]+ s idle, \d+ steps, \d+ walked twice)")))
      << many.err;
  EXPECT_EQ(
      sum_over_ranks(many.err, "steps"),
      nlohmann::json::parse(shell("heapsum " + command + " --format json").out)["stats"]["steps"]);
}

TEST(Ranks, ATimeoutStopsAllRanks) {
  EXPECT_TRUE(ends(shell(on_ranks(3, kEndless + " --timeout 0.5")), 0,
                   "--timeout 0.5 stopped the exploration"));
}

TEST(Ranks, TheMemoryLimitIsForAllRanksTogether) {
  const std::string command = "run examples/lists/contains.javalite --k 4 -q --max-memory 60M";
  EXPECT_FALSE(says(shell("heapsum " + command), "--max-memory"));
  EXPECT_TRUE(ends(shell(on_ranks(8, command)), 0, "--max-memory 60M stopped the exploration"));
}

TEST(Ranks, AnInterruptOfAHelperStopsTheJobWithItsResultSoFar) {
  const InputFolder folder;
  const ToolRun run = folder.run(fmt::format(
      "ln -s {} .; {} -n 3 sh -c 'echo $$ > pid$OMPI_COMM_WORLD_RANK; exec heapsum-mpi {} "
      "--timeout 0 --progress always -o result' </dev/null 2> progress & await paths progress; "
      "kill -INT $(cat pid2); wait $!; code=$?; cat result; exit $code",
      in_tree("examples"), kMpirun, kEndless));
  EXPECT_TRUE(ends(run, 130, "interrupt"));
}

TEST(Ranks, ARankWithAnotherJdkIsRefusedAtTheStart) {
  const InputFolder other;
  other.write("release", "JAVA_VERSION=\"17.0.99\"\n");
  other.write("lib/modules", "");
  const std::string command = "heapsum-mpi check examples/java/LinkedStack.java";
  const ToolRun run = shell(fmt::format("{0} -n 1 {1} : -n 1 env JAVA_HOME={2} {1} </dev/null",
                                        kMpirun, command, path_of(other)));
  EXPECT_TRUE(ends(run, 2, "rank 1 has another JDK than rank 0\n  there: \"17.0.99\""));
}

TEST(Ranks, OnlyRankZeroComplains) {
  const ToolRun run = shell(on_ranks(3, "run missing.javalite"));
  EXPECT_EQ(run.exit_code, 2);
  EXPECT_EQ(run.err, shell("heapsum run missing.javalite").err);
  EXPECT_EQ(shell(on_ranks(2, "run --nonsense")).err, shell("heapsum run --nonsense").err);
}

TEST(Ranks, ARunThatNeedsItsPathsInOrderSaysThatOneRankWorks) {
  const std::string command = "run examples/lists/contains.javalite --max-paths 3";
  const ToolRun run = shell(on_ranks(2, command));
  EXPECT_TRUE(ends(run, 0, "warning: only rank 0 works"));
  EXPECT_EQ(run.out, shell("heapsum " + command).out);
}

/// The manual's commands are sized for a cluster, so they run here on two ranks at k 3.
TEST(Ranks, TheCommandsOfTheManualRun) {
  const std::string page =
      std::regex_replace(shell("cat docs/reference/limits.md").out, std::regex(R"(\\\n)"), "");
  const InputFolder folder;
  const std::string prepare = fmt::format(
      "ln -s '{}' . && cp examples/lists/contains.javalite list.javalite", in_tree("examples"));
  ASSERT_EQ(folder.run(prepare).exit_code, 0);
  const std::string binary = " heapsum-mpi ";
  int count = 0;
  for (const std::string& line : lines_of(page)) {
    if (!line.starts_with("mpirun ")) continue;
    ++count;
    const std::string command = std::regex_replace(line.substr(line.find(binary) + binary.size()),
                                                   std::regex(R"(--k \d+)"), "--k 3");
    const ToolRun run = folder.run(on_ranks(2, command));
    EXPECT_TRUE(ends(run, 0, "rank 1:")) << line;
  }
  EXPECT_EQ(count, 2);
  EXPECT_EQ(folder.run("test -s list-13.checkpoint && test -s list-13.json").exit_code, 0);
}

TEST(Ranks, TheSimulationDoesAllRecordedWorkOnce) {
  const ToolRun run =
      shell("cluster_simulation run examples/lists/contains.javalite --k 5 --mode lazy");
  EXPECT_EQ(run.exit_code, 0) << run.err;
  EXPECT_EQ(lines_of(run.out).size(), 16U) << run.out;
}

}  // namespace
}  // namespace heapsum::testing::ranks_test
