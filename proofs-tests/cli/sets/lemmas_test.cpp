// SPDX-License-Identifier: Apache-2.0
// Back pointers, symbolic indices and sums under forced aliases cost little counted work, and change no path.
#include <cstdint>
#include <regex>
#include <string>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "tool_run.hpp"

namespace heapsum::testing::lemmas_test {
namespace {

ToolRun on(const ScratchFile& program, const std::string& command, const std::string& options) {
  return shell(fmt::format("heapsum {} {} {} --timeout 0", command, program.name(), options));
}

/// Unlinks the marked cells of a doubly linked list, and tests its links again.
constexpr const char* kSweep = R"(
  (((class Cell ([bool marked] [Cell back] [Cell next]) ())
    (class Chain ([Cell head])
      ((bool linked (var Cell last := null in (var Cell c := (this $ head) in (begin
         (while ((c != null) and ((c $ back) = last)) (begin (last := c) (c := (c $ next))))
         (c = null)))))
       (bool sweep (var Cell c := (this $ head) in (begin
         (while (c != null) (var Cell a := (c $ back) in (var Cell b := (c $ next) in (begin
           (if (c $ marked)
             (begin (if (a = null) (this $ head := b) else (a $ next := b))
                    (if (b = null) null else (b $ back := a)))
             else null)
           (c := b)))))
         (assert (this @ linked))))))))
   (Chain sweep)))";

TEST(BackPointers, ThatMayBeEqualTellNothingApart) {
  const auto failures = [](const char* second_owner, const char* premise) {
    const ScratchFile program(fmt::format(R"(
        (((class Box ([Item top]) ()) (class Item ([Box owner] [bool used]) ())
          (class Shelf () ((bool m [Box x] [Box y] [Item a] [Item b] (begin
            (assume (and (a != null) (b != null) {} ((a $ owner) = x) ((b $ owner) = {})))
            (b $ used := false) (a $ used := true) (assert (not (b $ used))))))))
         (Shelf m)))",
                                          premise, second_owner));
    return says(on(program, "run", "-q"), "1 assertion failure");
  };
  EXPECT_TRUE(failures("x", "true"));
  EXPECT_TRUE(failures("y", "true"));
  EXPECT_FALSE(failures("y", "(x != y)"));
}

TEST(BackPointers, LeaveThePathsThatZ3CertifiesWithLittleWork) {
  const ScratchFile program(kSweep);
  const ToolRun run =
      on(program, "diff", "--assume-method linked --k 6 --certify --max-work 800000");
  EXPECT_TRUE(says(run, "certified: ")) << run.out;
}

/// Stores a task at a symbolic index, and walks down the binary heap to the earlier child.
constexpr const char* kHeap = R"(
  (((class Task ([int due]) ())
    (class Heap ([(array Task) tasks])
      ((int put [int n] [Task t] (var (array Task) a := (this $ tasks) in (var int j := 0 in (begin
         (assume (and (a != null) (n >= 0) (n < (a $ length))))
         (a at n := t)
         (while (((2 * j) + 2) < n)
           (j := ((2 * j) + (if (((a at ((2 * j) + 1)) $ due) < ((a at ((2 * j) + 2)) $ due)) 1 else 2))))
         j)))))))
   (Heap put)))";

TEST(SymbolicIndices, TakeAFewSplitsForEachPathWhateverTheLength) {
  const ScratchFile program(kHeap);
  const ToolRun run = on(program, "run", "--max-array-length 255 --unwind 9 -q --stats -j 1");
  EXPECT_TRUE(says(run, "505 complete paths")) << run.out;
  EXPECT_TRUE(std::regex_search(run.out, std::regex(R"(\n +select +\d{1,3}\n)"))) << run.out;
}

TEST(SymbolicIndices, OfLongArraysHaveThePathsThatZ3Certifies) {
  const ScratchFile program(R"(
      (((class Item ([bool used]) ())
        (class Rack ()
          ((int m [(array Item) a] [(array Item) b] [int i] [int j] [Item x] (begin
             (assume (and (a != null) (b != null) (x != null) (j < 2)))
             (a at i := x)
             (b at j := null)
             (if (i > 17) (assert ((b at 18) != x)) else null)
             (if ((a at 1) = null) 0 else (if ((b at i) = x) 1 else (if (i = j) 2 else 3))))))))
       (Rack m)))");
  const ToolRun run = on(program, "diff", "--max-array-length 20 --certify");
  EXPECT_TRUE(says(run, "certified: ")) << run.out << run.err;
}

/// Each move takes its load from one depot to another, unless the first lacks it.
constexpr const char* kMoves = R"(
  (((class Depot ([int stock]) ())
    (class Move ([Depot from] [Depot to] [int load] [Move next]) ())
    (class Plan ([Move moves])
      ((int apply (var Move m := (this $ moves) in (var int done := 0 in (begin
         (while (m != null) (var Depot a := (m $ from) in (var Depot b := (m $ to) in (begin
           (if ((a $ stock) < (m $ load)) null
             else (begin (a $ stock := ((a $ stock) - (m $ load)))
                         (b $ stock := ((b $ stock) + (m $ load)))
                         (done := (done + 1))))
           (m := (m $ next))))))
         done)))))))
   (Plan apply)))";

TEST(SumsUnderAliases, AreAskedOnlyOfTheCasesThatAQueryNeeds) {
  const ScratchFile program(kMoves);
  const auto stats = findings(program.name(), {"--k", "4", "-q", "-j", "1"})["stats"];
  EXPECT_LT(stats["queries"]["parts"].get<std::uint64_t>(), 100U);
}

TEST(SumsUnderAliases, GetTheHintAtAnyDepth) {
  const ScratchFile program(kMoves);
  const ToolRun slow = on(program, "run", "--k 3 --unwind 7 -q --max-work 150000");
  EXPECT_TRUE(says(slow, "INCOMPLETE")) << slow.out;
  EXPECT_TRUE(says(slow, "--k none --unwind 7")) << slow.err;
  EXPECT_FALSE(says(on(program, "run", "--k none --unwind 7 -q --max-work 150000"), "INCOMPLETE"));
}

TEST(SumsUnderAliases, HaveTheSameWitnessesOnTwoThreads) {
  const ScratchFile program(kMoves);
  const ToolRun one = on(program, "run", "--k 2 --witness -j 1");
  EXPECT_TRUE(says(one, "\"load\": 1")) << one.out;
  EXPECT_EQ(one.out, on(program, "run", "--k 2 --witness -j 2").out);
}

TEST(CountedWork, OfMergingGrowsWithWhatPropagationVisits) {
  const ScratchFile program(kSweep);
  const auto within = [&](const char* work) {
    return on(program, "run",
              fmt::format("--assume-method linked --k 9 --merge all -q --max-work {}", work));
  };
  EXPECT_TRUE(says(within("120000"), "INCOMPLETE"));
  EXPECT_FALSE(says(within("500000"), "INCOMPLETE"));
}

}  // namespace
}  // namespace heapsum::testing::lemmas_test
