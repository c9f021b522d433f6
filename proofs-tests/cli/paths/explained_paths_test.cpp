// SPDX-License-Identifier: Apache-2.0
// A path says what its reads behind writes mean, and shows an example in place of a long heap.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include "tool_run.hpp"

namespace heapsum::testing::explained_paths_test {
namespace {

ToolRun run_of(const std::string& body, std::vector<std::string> options = {}) {
  const ScratchFile program(fmt::format(
      "(((class N ([N next] [N prev] [int n]) ((static int m [N a] [N b] [int i] (begin (assume (a "
      "!= null)) (assume (b != null)) {} 0))))) (N m))",
      body));
  options.insert(options.begin(), {"run", program.name()});
  ToolRun run = heapsum(options);
  run.out.erase(0, run.out.find('\n'));  // the name of the file
  return run;
}

std::ptrdiff_t count_of(const ToolRun& run, const std::string& start) {
  return std::ranges::count_if(lines_of(run.out),
                               [&](const std::string& line) { return line.starts_with(start); });
}

const std::string kTransfer = "(a $ n := ((a $ n) - i)) (b $ n := ((b $ n) + i))";

TEST(LateReads, AnAliasThatATestOfTheReadDecidesIsStated) {
  const ToolRun run =
      run_of("(assume (0 < i)) (assume (i <= (a $ n))) (var int old := (a $ n) in (begin " +
             kTransfer + " (assert ((a $ n) < old))))");
  EXPECT_TRUE(says(run, "b != a\n")) << run.out;
  EXPECT_TRUE(says(run, "b = a\n")) << run.out;
  EXPECT_FALSE(says(run, "@")) << run.out;
}

TEST(LateReads, AnAliasThatALaterTestOfOtherFieldsDecidesIsStated) {
  const ToolRun run =
      run_of(kTransfer + "(assume ((a $ next) = null)) (assume ((b $ next) != null))");
  EXPECT_TRUE(says(run,
                   "           b.next != null\n"
                   "           b != a\n"
                   "  writes   1 a.n := a.n - i\n"
                   "           2 b.n := i + b.n\n"))
      << run.out;
}

TEST(LateEquations, LeaveNoLineThatSaysTrue) {
  for (const std::string tests :
       {"(assume ((a $ next) != null)) (assume ((b $ next) != null))",
        "(assume ((a $ next) != (a $ prev))) (assume ((b $ next) != (b $ prev)))"}) {
    const ToolRun run = run_of(tests + " (assume (a = b))");
    EXPECT_TRUE(says(run, "returned 0")) << run.out;
    EXPECT_FALSE(says(run, " true\n")) << run.out;
  }
}

TEST(LateReads, AnAliasThatOnlyKForcesIsNotStatedAsATest) {
  const ToolRun run =
      heapsum({"run", "examples/lists/reverse.javalite", "--k", "2", "--path", "4"});
  EXPECT_TRUE(says(run, "path 4  returned this.head.next.next\n")) << run.out;
  EXPECT_TRUE(says(run, "--k forces an alias")) << run.out;
}

TEST(LateReads, AReadBehindAnOpenAliasHasItsCases) {
  const ToolRun run = run_of(kTransfer);
  EXPECT_TRUE(says(run,
                   "  where    b.n@1 = if b = a then a.n - i\n"
                   "                   else b.n\n"))
      << run.out;
}

TEST(Conditions, LeaveOutATestWhoseSumsCancel) {
  for (const char* test :
       {"(((i + 1) + (a $ n)) = (((a $ n) + 1) + i))", "((i + (a $ n)) != (((a $ n) + 1) + i))",
        "(((i + 1) + (a $ n)) >= (((a $ n) + 1) + i))"})
    for (const char* mode : {"summary", "lazy"}) {
      const ToolRun run = run_of(fmt::format("(assert {})", test), {"--mode", mode});
      EXPECT_FALSE(says(run, "  true\n") || says(run, ">=")) << run.out;
    }
}

TEST(Heaps, LeaveOutAFieldThatRepeatsItsNameAndTellAVariableFromItsObject) {
  const std::string body = "(begin (a $ next := null) (a $ n))";
  const ToolRun run = run_of(body);
  EXPECT_FALSE(says(run, "n: a.n")) << run.out;
  EXPECT_TRUE(says(run, "a field that is not listed has the value that it had at the start"));
  EXPECT_TRUE(says(run, "b: a | another object called b\n")) << run.out;
  EXPECT_TRUE(says(run_of(body, {"-v"}), "n: a.n"));
}

const std::string kRelink =
    "(var N x := (a $ next) in (var N y := (b $ prev) in (begin (x $ prev := y) (y $ next := x) "
    "(a $ next := b) (b $ prev := a))))";

TEST(LongHeaps, GiveWayToAnInputWithoutAliasesAndItsFinalHeap) {
  const ToolRun run = run_of(kRelink);
  EXPECT_TRUE(says(run,
                   "  heap     too long to show for all inputs; -v shows it\n"
                   "  example  one input that takes this path\n"
                   "           i: 10\n"
                   "           a     N  next: obj1, prev: null, n: 20\n"
                   "           b     N  next: null, prev: obj2, n: 30\n"
                   "           obj1  N  next: null, prev: null, n: 40\n"
                   "           obj2  N  next: null, prev: null, n: 50\n"
                   "  final    the heap that it leaves\n"
                   "           result: 0\n"
                   "           a  N  next: b, prev: null, n: 20\n"
                   "           b  N  next: null, prev: a, n: 30\n"))
      << run.out;
  const ToolRun verbose = run_of(kRelink, {"-v"});
  EXPECT_FALSE(says(verbose, "example") || says(verbose, "too long")) << verbose.out;
}

TEST(LongHeaps, HaveExamplesOnTheFirstPathsAndOnAChosenOneWithAnyNumberOfThreads) {
  std::string body = kRelink;
  for (int bit = 1; bit < 256; bit *= 2) body += fmt::format("(if ((i & {}) = 0) 0 else 1)", bit);
  const ToolRun run = run_of(body, {"-j", "1"});
  EXPECT_EQ(count_of(run, "  heap     too long"), 256);
  const std::string first_paths = run.out.substr(0, run.out.find("path 101 "));
  EXPECT_GT(count_of(run, "  example"), 90);
  EXPECT_EQ(run.out.find("  example", first_paths.size()), std::string::npos);
  EXPECT_TRUE(says(run, "only the first 100 paths have an example; --path N"));
  EXPECT_EQ(run_of(body, {"-j", "3"}).out, run.out);
  EXPECT_EQ(count_of(run_of(body, {"--path", "200"}), "  example"), 1);
}

}  // namespace
}  // namespace heapsum::testing::explained_paths_test
