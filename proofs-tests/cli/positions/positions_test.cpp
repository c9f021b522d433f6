// SPDX-License-Identifier: Apache-2.0
// The proof for lists and arrays of every size: what it proves, and what it must not.
//
// A row of `cases.tsv` has a class, a method, and `proved`, `faulty` or `open`. An open method is correct, and need not be proved.
// A `huge` one fails only on an array that the trusted fact `bounded-sizes` excludes.
#include <fstream>

#include <fmt/format.h>

#include <heapsum/base/split.hpp>

#include "../ownership/outputs.hpp"
#include "java/java_tests.hpp"

namespace heapsum::testing::positions_test {
namespace {

/// The bounds cut the search, so only a proof gives exit code 0. A proof excuses only the refusals that a search has found.
std::string options_for(const std::string& table) {
  return fmt::format("--keeps {} --replay off --calls 0 -j 1 --timeout 0",
                     table == "third" ? "--k 2 --unwind 3 --max-array-length 2"
                                      : "--k 1 --unwind 0 --max-array-length 1");
}

std::filesystem::path folder_of(const std::string& table) {
  return root() / "proofs-tests/cli/positions" / table;
}

/// The parameter is a table and one of its classes.
class PositionsTable : public ::testing::TestWithParam<std::pair<std::string, std::string>> {};

TEST_P(PositionsTable, ProvesTheCorrectMethodsAndNoFaultyOne) {
  HS_NEEDS_JDK();
  const auto& [table, name] = GetParam();
  const InputFolder classes;
  const std::string source = folder_of(table) / (name + ".java");
  ASSERT_EQ(classes.run("javac -g -d . '" + source + "'").exit_code, 0);
  std::ifstream rows(folder_of(table) / "cases.tsv");
  std::size_t runs = 0;
  for (std::string line; std::getline(rows, line);) {
    const std::vector<std::string> row = split_at(line, "\t");
    if (row.at(0) != name || row.at(2) == "open") continue;
    ++runs;
    const ToolRun run = classes.run(
        fmt::format("heapsum check {} --class-path . --entry {} --assume-method valid {}", name,
                    row[1], options_for(table)));
    if (row[2] == "proved")
      EXPECT_EQ(run.exit_code, 0) << line << "\n" << run.out << run.err;
    else if (row[2] == "huge")
      EXPECT_TRUE(run.exit_code == 5 || says(run, "bounded-sizes")) << line << "\n" << run.out;
    else
      EXPECT_TRUE(run.exit_code == 5 || run.exit_code == 10) << line << "\n" << run.out << run.err;
  }
  EXPECT_GT(runs, 0U);
}

auto classes_of(const std::string& table) {
  std::set<PositionsTable::ParamType> all;
  for (const auto& file : std::filesystem::directory_iterator(folder_of(table)))
    if (file.path().extension() == ".java") all.emplace(table, file.path().stem());
  return ::testing::ValuesIn(all);
}

std::string name_of(const ::testing::TestParamInfo<PositionsTable::ParamType>& one) {
  return one.param.second;
}

INSTANTIATE_TEST_SUITE_P(Conditions, PositionsTable, classes_of("conditions"), name_of);
INSTANTIATE_TEST_SUITE_P(Review, PositionsTable, classes_of("review"), name_of);
INSTANTIATE_TEST_SUITE_P(SecondReview, PositionsTable, classes_of("second"), name_of);
INSTANTIATE_TEST_SUITE_P(ThirdReview, PositionsTable, classes_of("third"), name_of);

ToolRun of_queue(const std::string& options) {
  const InputFolder folder;
  folder.write("Queue.java", R"(public final class Queue {
  private static final class Node { Node next; }
  private Node head, tail;
  private int size;
  boolean valid() {
    int n = 0;
    Node last = null;
    for (Node at = head; at != null; at = at.next) { last = at; n++; }
    return last == tail && n == size;
  }
  public void add() {
    Node node = new Node();
    if (tail == null) head = node; else tail.next = node;
    tail = node;
    size++;
  }
  public void grow(int count) { for (int i = 0; i < count; i++) add(); }
})");
  return folder.run("heapsum check Queue.java --keeps --replay off --timeout 0 " + options);
}

TEST(Positions, PrintsEachLoopInTheWordsOfTheSource) {
  HS_NEEDS_JDK();
  const ToolRun run = of_queue("--entry add -v");
  EXPECT_TRUE(gives(run, 0, "+ proved for lists of every size"));
  EXPECT_TRUE(gives(run, 0, "n rises by 1"));
}

TEST(Positions, NamesTheLoopThatStaysOpen) {
  HS_NEEDS_JDK();
  EXPECT_TRUE(gives(of_queue("--entry grow --k 2 --unwind 2"), 5,
                    "the loop at Queue.java:17 makes an object in each iteration"));
}

/// The search must find a refusal before a proof can excuse it.
TEST(Positions, ExcusesOnlyTheClassOfARefusal) {
  HS_NEEDS_JDK();
  const auto of_entry = [](const std::string& entry) {
    return shell(fmt::format("heapsum check '{}' --entry {} --keeps --k 2 --unwind 3 --replay off",
                             (folder_of("second") / "Turnstile.java").string(), entry));
  };
  EXPECT_TRUE(gives(of_entry("half"), 0, "+ proved for lists of every size"));
  EXPECT_TRUE(gives(of_entry("half_throwsUndocumented"), 5, "is not ruled out"));
}

TEST(Positions, NamesTheFieldThatAWritingCheckerHides) {
  HS_NEEDS_JDK();
  const InputFolder folder;
  folder.write("C.java", R"(public final class C { private int n, seen;
  boolean valid() { seen = n; return n >= 0; }
  public void set(int to) { if (to >= 0) n = to; }
  public void lower() { if (n > 0) n = seen - 1; } })");
  const ToolRun run = folder.run("heapsum check C.java --keeps --replay off --calls 0");
  EXPECT_TRUE(gives(run, 5, "the invariant writes seen, which is read afterwards"));
  EXPECT_TRUE(gives(run, 5, "C.set every size every size"));
}

TEST(Positions, GivesTheSameBytesWithMoreThreads) {
  HS_NEEDS_JDK();
  const ToolRun alone = of_queue("--k 2 --unwind 2 -v -j 1");
  EXPECT_TRUE(gives(alone, 5, "+ proved for lists of every size"));
  EXPECT_EQ(of_queue("--k 2 --unwind 2 -v -j 3").out, alone.out);
}

TEST(Positions, ProvesNothingBeyondTheLimitOnWork) {
  HS_NEEDS_JDK();
  EXPECT_TRUE(gives(of_queue("--entry add --max-work 100"), 5, "--max-work"));
}

}  // namespace
}  // namespace heapsum::testing::positions_test
