// SPDX-License-Identifier: Apache-2.0
// The mechanisms that check, scan, equiv and testgen share: the ladder of bounds, the scheduler and the planner of calls.
#include <string>

#include <fmt/format.h>

#include "../cli/reading/folder.hpp"
#include "java/java_tools.hpp"

namespace heapsum::testing::ladder_test {
namespace {

/// Returns statements with 2^count paths, after which `side` is 1 or -1.
std::string flips(int count) {
  std::string text = "int side = 1; ";
  for (int i = 0; i < count; ++i)
    text += fmt::format("if ((bits & {}) != 0) side = -side; ", 1 << i);
  return text;
}

TEST(Ladder, MergesWherePathsAreManyUnlessTheUserSaidNone) {
  HS_NEEDS_JDK();
  const InputFolder folder;
  folder.write("Coin.java", "class Coin {\nstatic void fair(int bits) {" + flips(22) +
                                "assert side != 0; }\n"
                                "static void rare(int bits) {" +
                                flips(22) + "assert side == 1 || bits != 0x155555; }\n}");
  const std::string line =
      "heapsum check Coin.java --induction off --bounds auto --max-work 2000000 --entry ";
  EXPECT_TRUE(ends(folder.run(line + "fair"), 0, "merge all"));
  EXPECT_TRUE(ends(folder.run(line + "rare"), 10, "bits = 1398101"));
  EXPECT_TRUE(ends(folder.run(line + "fair --merge none"), 5, "--max-work 2000000 stopped"));
}

std::string serial(const std::string& result) {
  return "public class Serial { public static int kind(String s) { if (s == null || s.length() != "
         "120) return 0; "
         "return s.charAt(110) == 'x' ? " +
         result + " : 1; } }";
}

TEST(Ladder, EachCommandTakesALengthFromTheCodeAndAGivenLengthStays) {
  HS_NEEDS_JDK();
  const InputFolder folder;
  folder.write("old/Serial.java", serial("2"));
  folder.write("new/Serial.java", serial("s.charAt(120)"));
  const auto run = [&](const std::string& line) {
    return folder.run("heapsum " + line + " --max-work 8000000");
  };
  EXPECT_TRUE(ends(run("check new/Serial.java"), 10, "arrays to 121"));
  EXPECT_TRUE(
      ends(run("check new/Serial.java --bounds auto --max-array-length 4"), 5, "arrays to 4"));
  EXPECT_TRUE(ends(run("scan new"), 10, "charAt(120)"));
  EXPECT_TRUE(ends(run("equiv old new"), 10, "different"));
  EXPECT_TRUE(
      ends(run("testgen old/Serial.java --replay off --bounds auto"), 0, "6 of 6 feasible"));
  EXPECT_TRUE(ends(run("testgen old/Serial.java --replay off"), 0, "3 of 3 feasible"));
}

TEST(Shares, AMethodThatRanOutGoesOnToTheResultWithoutALimitForEveryNumberOfJobs) {
  HS_NEEDS_JDK();
  const InputFolder folder;
  for (const std::string side : {"old", "new"}) {
    const std::string result = side == "old" ? "2 * side" : "side + side";
    std::string text = "class Coin {\nstatic int big(int bits) {" + flips(10) +
                       "assert side != 0; return " + result + "; }\n";
    for (int i = 0; i < 19; ++i)
      text += fmt::format("static int m{0}() {{ int side = {0}; return {1}; }}\n", i, result);
    folder.write(side + "/Coin.java", text + "}");
  }
  for (const std::string command : {"check old/Coin.java --merge none --induction off",
                                    "testgen old/Coin.java --replay off", "equiv old new"}) {
    const std::string line = "heapsum " + command + " --bounds fixed ";
    ASSERT_TRUE(says(folder.run(line + "--entry Coin.big --max-work 80000"), "stopped")) << line;
    const std::string whole = folder.run(line + "--timeout 0").out;
    for (const char* limits : {"--max-work 1600000 -j 1", "--max-work 1600000 -j 3"})
      EXPECT_EQ(folder.run(line + limits).out, whole) << line << limits;
  }
}

/// The new version counts in halves, and divides by `divisor`.
ToolRun compared_meters(const std::string& creation, int divisor) {
  const InputFolder folder;
  const std::string head = "public class Meter { private Meter() {} " + creation;
  folder.write("old/Meter.java", head +
                                     " private int units; public void tick() { units++; } public "
                                     "int read() { return units; } }");
  folder.write("new/Meter.java", head +
                                     " private int halves; public void tick() { halves += 2; } "
                                     "public int read() { return halves / " +
                                     std::to_string(divisor) + "; } }");
  return folder.run("heapsum equiv old new --accept calls --max-work 4000000");
}

TEST(CallSequences, BeginWithAFactoryAConstantOrABuilder) {
  HS_NEEDS_JDK();
  for (const auto& [creation, shown] :
       {std::pair("public static Meter of(long id) { return new Meter(); }", "Meter.of(x1)"),
        {"public static final Meter MAIN = new Meter();", "Meter.MAIN"},
        {"public static class Kit { public Meter build() { return new Meter(); } }",
         "new Meter.Kit().build()"}}) {
    EXPECT_TRUE(ends(compared_meters(creation, 1), 10, shown + std::string("; tick(); read()")));
    const ToolRun same = compared_meters(creation, 2);
    EXPECT_TRUE(same.exit_code == 0 || same.exit_code == 5) << same.out << same.err;
  }
}

}  // namespace
}  // namespace heapsum::testing::ladder_test
