// SPDX-License-Identifier: Apache-2.0
// Output that is read at a glance: brief text, examples, restored fields, and properties that nothing calls.
#include <algorithm>
#include <regex>
#include <set>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "tool_run.hpp"

namespace heapsum::testing::glance_test {
namespace {

const std::string kFolder = "proofs-tests/cli/questions/";
const std::string kMany = "heapsum run examples/lists/contains.javalite --mode lazy --k 2";

std::vector<std::string> lines_with(const std::string& text, const std::string& words) {
  std::vector<std::string> all = lines_of(text);
  std::erase_if(all, [&](const std::string& line) { return !line.contains(words); });
  return all;
}

TEST(BriefText, HasALineForEachPathWithTheTestsThatDiffer) {
  const ToolRun run =
      heapsum({"run", kFolder + "order.javalite", "--brief", "--paths", "not-excluded"});
  const auto lines = lines_with(run.out, "  when ");
  ASSERT_EQ(lines.size(), 4U) << run.out;
  EXPECT_TRUE(lines[0].starts_with("path 3  returned false  when this.first != null and"))
      << lines[0];
  EXPECT_TRUE(lines[1].starts_with("path 4  returned false  when ... ")) << lines[1];
  EXPECT_FALSE(lines[1].contains("null")) << lines[1];
  EXPECT_LE(lines_of(run.out).size(), 12U);
}

TEST(BriefText, IsTheSameOnAnyNumberOfThreads) {
  EXPECT_EQ(shell(kMany + " --brief -j 3").out, shell(kMany + " --brief").out);
}

TEST(BriefText, GivesWayToAReportInJson) {
  const ScratchFile report("", ".json");
  EXPECT_EQ(shell(kMany + " --brief --report json=" + report.name()).out, shell(kMany).out);
}

TEST(LongText, EndsWithTheOptionsThatShortenIt) {
  const std::string last = lines_of(shell(kMany + " --paths first 51").out).back();
  for (const char* option : {"--brief", "--paths failing", "--where"})
    EXPECT_TRUE(last.contains(option)) << last;
  for (const char* fewer : {" --paths first 50", " -q", " --brief"})
    EXPECT_FALSE(says(shell(kMany + fewer), "--brief")) << fewer;
}

/// The writes through three aliases make the heap too long to show.
std::string example_under(const std::string& test) {
  const ScratchFile program(
      fmt::format("(((class N ([N next] [int v]) ((bool m [N a] [N b] [N c] (begin"
                  " (assume ((a != null) and ((b != null) and (c != null)))) (assume {})"
                  " (a $ next := (b $ next)) (b $ next := (c $ next)) (c $ next := a) (a $ v := (b "
                  "$ v)) true)))))"
                  " (N m))",
                  test));
  const std::string text =
      heapsum({"run", program.name(), "--paths", "not-excluded", "--witness"}).out;
  if (test == "true") {
    EXPECT_TRUE(text.contains("\"v\": 0")) << "a witness is the least input" << text;
  }
  const std::size_t begin = text.find("  example");
  return begin == std::string::npos ? "" : text.substr(begin, text.find("  final", begin) - begin);
}

TEST(Example, HasDifferentNumbersWhereverThePathAllows) {
  const std::regex number(R"(v: (-?\d+))");
  for (const auto& [test, repeats] :
       {std::pair{"true", 0U}, std::pair{"((c $ v) < (a $ v))", 0U},
        std::pair{"(((a $ v) + (b $ v)) = 40)", 0U}, std::pair{"((c $ v) = (a $ v))", 1U}}) {
    const std::string example = example_under(test);
    const std::vector<std::string> all(
        std::sregex_token_iterator(example.begin(), example.end(), number, 1), {});
    EXPECT_GE(all.size(), 4U) << example;
    EXPECT_EQ(std::set(all.begin(), all.end()).size() + repeats, all.size()) << example;
  }
}

std::string heap_after(const std::string& steps) {
  const ScratchFile program(
      fmt::format("(((class N ([N next] [int v]) ((bool m [N a] (begin (assume (a != null))"
                  " (var N n := (a $ next) in (var int v := (a $ v) in (begin (this $ v) {} "
                  "true)))))))) (N m))",
                  steps));
  const std::string text = heapsum({"run", program.name(), "--paths", "not-excluded", "-v"}).out;
  return text.substr(text.find("  heap"), text.find("  decided") - text.find("  heap"));
}

TEST(RestoredField, IsPrintedAsIfNothingHadWrittenIt) {
  const ToolRun run =
      heapsum({"run", kFolder + "there-and-back.javalite", "--paths", "not-excluded"});
  EXPECT_TRUE(says(run, "spare: null | this.top | this.spare")) << run.out;
  EXPECT_FALSE(says(run, "if this.spare = null")) << run.out;
  const std::string untouched = heap_after("");
  EXPECT_EQ(heap_after("(a $ next := null) (a $ next := n)"), untouched);
  EXPECT_EQ(heap_after("(a $ v := 7) (a $ v := v)"), untouched);
}

TEST(RestoredField, IsStillChangedByAWriteThroughAnAlias) {
  const std::string untouched = heap_after("");
  EXPECT_NE(heap_after("(a $ next := n) (this $ next := null)"), untouched);
  EXPECT_NE(heap_after("(this $ v := 7) (a $ v := v)"), untouched);
}

TEST(UncalledCode, IsNotReachedAlthoughTheEntryHasAProof) {
  const std::string walk = kFolder + "walk.javalite";
  const ToolRun proved = heapsum({"check", walk, "--entry", "walk", "-v"});
  EXPECT_EQ(proved.exit_code, 0);
  ASSERT_EQ(lines_with(proved.out, "(assert false)").size(), 1U) << proved.out;
  EXPECT_TRUE(lines_with(proved.out, "(assert false)")[0].starts_with("not reached"));
  EXPECT_TRUE(says(proved, "2 pass, 1 not reached")) << proved.out;
  const ToolRun open = heapsum({"check", walk, "--entry", "walk", "-v", "--induction", "off"});
  EXPECT_TRUE(open.exit_code == 5 && says(open, "2 open, 1 not reached")) << open.out;
  EXPECT_EQ(heapsum({"check", walk, "--entry", "unused"}).exit_code, 10);
}

TEST(CompareAtAGlance, PlotsProcessorTimeAndNotesFewerFlowsOnce) {
  const ScratchFile plot("", ".svg");
  const ToolRun run =
      shell(fmt::format("heapsum compare examples/lists/{{contains,reverse}}.javalite --modes "
                        "'lazier#,summary' --k 1..2"
                        " --plot {0} && cat {0}",
                        plot.name()));
  EXPECT_TRUE(says(run, "processor seconds")) << run.err;
  EXPECT_EQ(lines_with(run.out, "a bound on the input heap applied").size(), 1U) << run.out;
}

TEST(ConcreteRun, AssertsTheInvariantAgainWithKeeps) {
  const ScratchFile program(
      "(((class C ([int v]) ((bool ok ((this $ v) = 0)) (int m (this $ v := 1))))) (C m))");
  const std::string line = "heapsum run " + program.name() + " --assume-method ok --keeps";
  EXPECT_TRUE(says(shell(line + " --mode concrete"), "1 invariant failure"));
  EXPECT_EQ(shell(line).exit_code, 1);
}

}  // namespace
}  // namespace heapsum::testing::glance_test
