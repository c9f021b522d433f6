// SPDX-License-Identifier: Apache-2.0
// A verdict on Java says what it rests on. The files beside this one have the verdicts themselves (java_cases_test).
#include <algorithm>
#include <set>
#include <string>

#include <gtest/gtest.h>

#include "java/java_tests.hpp"
#include "tool_run.hpp"

namespace heapsum::testing::grounds_test {
namespace {

using Json = nlohmann::json;

constexpr const char* kPrices = R"(
class Prices {
  interface Tax { int percent(); }
  static class Flat implements Tax { public int percent() { return 20; } }
  static int[] steps = {1, 2};
  private static final int[] FEES = {5};
  private final int[] totals = new int[1];
  int net(Tax tax) { return tax == null ? totals[0] : FEES[0] / steps[0] / tax.percent(); }
  private int unused(int n) { return 1 / n; }
})";

std::set<std::string> column(const Json& rows, const char* key) {
  std::set<std::string> all;
  for (const Json& row : rows) all.insert(row[key].get<std::string>());
  return all;
}

TEST(Grounds, ASafeVerdictNamesWhatItTrustsAndWhatItLeftOut) {
  HS_NEEDS_JDK();
  const ScratchFile file(kPrices, ".java");
  const ToolRun run = heapsum({"check", file.name(), "-v"});
  EXPECT_EQ(run.exit_code, 0) << run.out << run.err;
  for (const char* words :
       {"Termination is not proved", "closed-world: the input has no unknown subtype of Prices$Tax",
        "direct-writes: callers assign no field or array element in Prices.steps",
        "Prices.unused (no checked method calls it)", "FEES is immutable", "totals != null"})
    EXPECT_TRUE(says(run, words)) << words << '\n' << run.out;
  EXPECT_EQ(lines_of(run.out).back(), "safe");
}

TEST(Grounds, JsonAndSarifHaveTheSameGrounds) {
  HS_NEEDS_JDK();
  const ScratchFile file(kPrices, ".java");
  const Json grounds =
      Json::parse(heapsum({"check", file.name(), "--report", "json"}).out)["assumptions"];
  EXPECT_EQ(column(grounds["trusted"], "name"),
            (std::set<std::string>{"closed-world", "direct-writes", "jvm", "no-reflection"}));
  EXPECT_EQ(column(grounds["not_checked"], "method"), std::set<std::string>{"Prices.unused"});
  EXPECT_TRUE(column(grounds["proved"], "condition").contains("totals != null")) << grounds;
  const Json sarif = Json::parse(heapsum({"check", file.name(), "--report", "sarif"}).out);
  EXPECT_EQ(sarif["runs"][0]["properties"]["assumptions"], grounds);
}

TEST(Grounds, AConstructorThatFailsOnlyInAnInitializerIsCheckedOrListed) {
  HS_NEEDS_JDK();
  const ScratchFile file(R"(
    class Starts {
      static int one() { return 1; }
      static class Broken { static int share = 1 / (one() - 1); }
      interface Sized { int SIZE = 1 / (one() - 1); default int size() { return 1; } }
      static class Box implements Sized {}
      static class Fine { static int[] none = new int[0]; }
    })",
                         ".java");
  const Json report = Json::parse(heapsum({"check", file.name(), "--report", "json"}).out);
  std::set<std::string> named = column(report["assumptions"]["not_checked"], "method");
  EXPECT_TRUE(named.contains("Starts$Box.<init>")) << report["assumptions"];
  named.merge(column(report["methods"], "entry"));
  const auto names_constructor = [&](const std::string& of) {
    return named.contains(of + "." + of) || named.contains("Starts$" + of + ".<init>");
  };
  EXPECT_TRUE(names_constructor("Broken")) << Json(named);
  EXPECT_FALSE(names_constructor("Fine")) << Json(named);
}

TEST(Grounds, AnInheritedMethodIsNotSafeIfItFailsOnASubclass) {
  HS_NEEDS_JDK();
  const ScratchFile file(R"(
    class Shapes {
      static class Shape {
        int corners() { return 1; }
        public int angle() { return 360 / corners(); }
      }
      public static class Circle extends Shape { @Override int corners() { return 0; } }
    })",
                         ".java");
  const ToolRun run =
      heapsum({"check", file.name(), "--entry", "Shapes$Shape.angle", "--report", "json"});
  EXPECT_EQ(run.exit_code, 10) << run.out << run.err;
  const Json methods = Json::parse(run.out)["methods"];
  ASSERT_EQ(methods.size(), 2U) << run.out;
  EXPECT_EQ(methods[0]["verdict"], "inconclusive");
  EXPECT_EQ(methods[1]["entry"], "Circle.angle");
}

TEST(Grounds, AFoundInvariantIsNotAboutAFieldThatAReturnedObjectAssigns) {
  HS_NEEDS_JDK();
  const ScratchFile file(R"(
    class Slots {
      private long free = 1;
      private void take() { free = 0; }
      class Taker { void run() { take(); } }
      long share() { return 6 / free; }
    })",
                         ".java");
  const ToolRun run = heapsum({"check", file.name(), "--find-invariants"});
  EXPECT_EQ(run.exit_code, 10) << run.out << run.err;
  EXPECT_TRUE(says(run, "division by zero")) << run.out;
}

TEST(Grounds, AFailureUnderFinallyIsReproducedAndItsOriginDoesNotPass) {
  HS_NEEDS_JDK();
  const ScratchFile file(R"(
    class Calls {
      int count;
      int inverse(int x) { try { return 1 / x; } finally { count++; } }
    })",
                         ".java");
  const ToolRun run = heapsum({"check", file.name(), "--report", "json"});
  EXPECT_EQ(run.exit_code, 10) << run.out << run.err;
  const Json report = Json::parse(run.out);
  EXPECT_EQ(report["defects"][0]["kind"], "division by zero");
  EXPECT_EQ(report["defects"][0]["where"]["text"], "1 / x");
  for (const Json& property : report["properties"])
    EXPECT_EQ(property["standing"] == "fail", property["kind"] == "division by zero") << run.out;
}

TEST(Grounds, AStoreIntoAnArrayThatMayBeItsOwnElementKeepsTheTypes) {
  HS_NEEDS_JDK();
  const ScratchFile file(R"(
    class Rows {
      static Object first(Object[][] rows) {
        rows[rows.length - 1][0] = "a";
        return rows[rows.length - 1][0];
      }
    })",
                         ".java");
  const ToolRun run = heapsum({"check", file.name(), "--bounds", "fixed", "--replay", "off"});
  EXPECT_EQ(run.exit_code, 10) << run.out << run.err;
}

TEST(Grounds, ATestSetsTheStaticStateThatItsPathNeeds) {
  HS_NEEDS_JDK();
  const ScratchFile file(R"(
    enum Meter {
      ONLY;
      private int reading;
      void set(int r) { reading = r; }
      static int sign() { return ONLY.reading < 0 ? -1 : 1; }
    })",
                         ".java");
  const ScratchFolder folder;
  const ToolRun run = shell("heapsum testgen " + file.name() + " --entry sign --cover paths -o " +
                            folder.path("out") + " && cat " + folder.path("out/MeterTest.java"));
  EXPECT_EQ(run.exit_code, 0) << run.out << run.err;
  EXPECT_TRUE(says(run, "Meter.class, \"ONLY.reading\", -")) << run.out << run.err;
  EXPECT_TRUE(says(run, "2 tests generated, 2 compiled, 2 passed")) << run.out << run.err;
}

TEST(Grounds, GeneratedTestsDoNotHideAClassNamedReflection) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const std::string file = folder.write("Reflection.java", R"(
    class Reflection {
      private int angle;
      void turn(int by) { angle += by; }
      int sign() { return angle < 0 ? -1 : 1; }
    })");
  const ToolRun run =
      heapsum({"testgen", file, "--entry", "sign", "--cover", "paths", "-o", folder.path("out")});
  EXPECT_EQ(run.exit_code, 0) << run.out << run.err;
  EXPECT_TRUE(says(run, "2 tests generated, 2 compiled, 2 passed")) << run.out << run.err;
}

}  // namespace
}  // namespace heapsum::testing::grounds_test
