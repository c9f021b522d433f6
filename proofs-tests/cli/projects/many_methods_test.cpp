// SPDX-License-Identifier: Apache-2.0
// check of classes with many or costly methods, and its choice of properties.
#include <string>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "../reading/folder.hpp"
#include "java/java_tools.hpp"

namespace heapsum::testing::many_methods_test {
namespace {

/// A class with `count` safe methods, and three that need others, a static method and a contract.
std::string javalite_class(int count) {
  std::string text =
      "(((class Node ([Node next] [int v]) ((int get (this $ v))))\n"
      "(class Odd extends Node () ((int get (1 / (this $ v)))))\n"
      "(class C ([Node head]) (\n"
      "(int first (if ((this $ head) = null) 0 else ((this $ head) @ get)))\n"
      "(static int half [int x] (requires (x > 0)) (ensures (result > 0)) (x / 2))\n"
      "(int quarter [int x] (C @ half x))\n";
  for (int i = 0; i < count; ++i)
    text += fmt::format(
        "(int m{0} [int x] (if ((this $ head) = null) {0} else (((this $ head) $ v) + x)))\n", i);
  return text + ")))\n(C first))\n";
}

TEST(ManyMethods, ALargeJavaliteClassGetsTheDefectsOfASmallOne) {
  const InputFolder folder;
  folder.write("few/c.javalite", javalite_class(1));
  folder.write("many/c.javalite", javalite_class(800));
  const std::string line = " && heapsum check c.javalite --timeout 0 --format json";
  const auto few = nlohmann::json::parse(folder.run("cd few" + line).out);
  const auto many = nlohmann::json::parse(folder.run("cd many" + line).out);
  EXPECT_EQ(few["defects"].size(), 3);
  EXPECT_EQ(many["defects"], few["defects"]);
  ASSERT_EQ(many["methods"].size(), 803);
  EXPECT_EQ(many["methods"][802]["verdict"], "safe");
}

TEST(ManyMethods, CostlyMethodsLeaveTheLastOneItsShare) {
  HS_NEEDS_JDK();
  const InputFolder folder;
  folder.write("Many.java", R"(import java.math.*;
public class Many {
  static Object b(long v) { return BigDecimal.valueOf(v).setScale(2, RoundingMode.HALF_UP); }
  static int mix(String s, int n) {
    int h = s.length();
    return new BigDecimal(s).intValue() / n + h;
  }
  static int z(int p, int q) { return p / q; }
}
)");
  const ToolRun run = folder.run("heapsum check Many.java --timeout 0 --max-work 300000");
  EXPECT_TRUE(ends(run, 10, "Many.java:5: error: null dereference"));
  EXPECT_TRUE(ends(run, 10, "Many.java:8: error: division by zero"));
}

TEST(ManyMethods, CodeBeyondTheFirstLoweringIsLoweredWhenAPathGetsThere) {
  HS_NEEDS_JDK();
  constexpr int kLinks = 40;
  std::string body;
  for (int i = 0; i < 50; ++i) body += "y += 3 * x; ";
  std::string text = fmt::format(
      "public class Chain {{\n  private static int s{}(int x) {{ return 1 / x; }}\n"
      "  static int far(int x) {{ return s0(x); }}\n"
      "  static int sound(int x) {{ return x == 0 ? 0 : s0(x); }}\n"
      "  static int near(int x) {{ return x != x ? s0(x) : 0; }}\n",
      kLinks);
  for (int i = 0; i < kLinks; ++i)
    text += fmt::format("  private static int s{}(int x) {{ int y = 0; {}return s{}(x); }}\n", i,
                        body, i + 1);
  const InputFolder folder;
  folder.write("Chain.java", text + "}\n");
  const ToolRun run = folder.run("heapsum check Chain.java --timeout 0 --replay off --format json");
  const auto found = nlohmann::json::parse(run.out);
  ASSERT_EQ(found["methods"].size(), 3) << run.out;
  EXPECT_EQ(found["methods"][0]["verdict"], "violation");
  EXPECT_EQ(found["methods"][1]["verdict"], "safe");
  EXPECT_EQ(found["methods"][2]["verdict"], "safe");
}

TEST(ManyMethods, AQueryAboutFloatsEndsWithTheTimeout) {
  HS_NEEDS_JDK();
  const InputFolder folder;
  folder.write("Drain.java", R"(class Drain {
  static void run(float rate, int tank, int level, int cup, int rounds) {
    if (!(rate >= 0) || tank < 0 || level < 0 || cup <= 0) return;
    int before = level;
    for (int i = 0; i < rounds && level >= tank * rate; i++) level -= cup;
    assert level <= before;
  }
}
)");
  const ToolRun run =
      folder.run("timeout -s KILL 60 heapsum check Drain.java --bounds auto --timeout 2");
  EXPECT_TRUE(run.exit_code == 5 || run.exit_code == 10) << run.exit_code << run.out << run.err;
}

TEST(Properties, RaisedBoundsGoOnAfterADefectAndKindsCanBeChosen) {
  HS_NEEDS_JDK();
  const InputFolder folder;
  folder.write("Two.java", R"(class Two {
  static void run(int d, int n) {
    int share = 100 / d, sum = 0;
    for (int i = 0; i < n && i < 20; i++) sum += 3;
    assert sum != 27;
  }
}
)");
  const std::string line = "heapsum check Two.java --bounds auto --timeout 0 --replay off";
  const ToolRun both = folder.run(line);
  EXPECT_TRUE(ends(both, 10, "Two.java:3: error: division by zero"));
  EXPECT_TRUE(ends(both, 10, "Two.java:5: error: assertion failure"));
  const ToolRun one = folder.run(line + " --property assertion -v");
  EXPECT_TRUE(ends(one, 10, "Two.java:5: error: assertion failure"));
  EXPECT_FALSE(says(one, "division")) << one.out;
  EXPECT_TRUE(ends(folder.run(line + " --property null,bounds"), 0, "not checked"));
  EXPECT_TRUE(ends(folder.run(line + " --property nul"), 1, "is not one of assertion, bounds"));
}

}  // namespace
}  // namespace heapsum::testing::many_methods_test
