// SPDX-License-Identifier: Apache-2.0
// Reports and generated tests fit the tools that read them.
#include <fmt/format.h>

#include "cases.hpp"

namespace heapsum::testing::readers_test {
namespace {

using nlohmann::json;

class ReportReaders : public CopiedCases {
 public:
  [[nodiscard]] json sarif() const { return json::parse(run("cat r.sarif").out).at("runs").at(0); }
  [[nodiscard]] json steps() const {
    return sarif().at("/results/0/codeFlows/0/threadFlows/0/locations"_json_pointer);
  }
  [[nodiscard]] bool is_successful() const {
    return sarif().at("invocations").at(0).at("executionSuccessful");
  }
};

TEST_F(ReportReaders, ALongFlowKeepsItsFirstAndLastSteps) {
  write("T.java",
        "class T { static void m() { int[] a = new int[900];\n for (int i = 0; i <= 900; i++)\n "
        "a[i] = i; } }");
  expect("bounded check T.java --replay off --report sarif=r.sarif", 10);
  const json all = steps();
  ASSERT_EQ(all.size(), 201U);
  EXPECT_NE(all[100].dump().find("steps are left out"), std::string::npos);
  EXPECT_NE(all[200].dump().find("index out of bounds"), std::string::npos);
}

TEST_F(ReportReaders, AStepWithoutASourceHasTheLocationOfItsResult) {
  write("T.java", "class T { static int m(int n) { return 1 / n; } }");
  expect(
      "javac -g T.java && rm T.java && bounded check T.class --replay off --report sarif=r.sarif",
      10);
  EXPECT_EQ(steps().back()["location"]["physicalLocation"],
            sarif().at("/results/0/locations/0/physicalLocation"_json_pointer));
}

TEST_F(ReportReaders, AnExecutionFailsByASignalOrAKillAndNotByALimit) {
  expect("sed 's/null) 0/null) (1 - 1)/' tangle.javalite > other.javalite", 0);
  for (const auto& [command, progress] :
       {std::pair("check tangle.javalite --induction off --mode lazy --k 30", "found: "),
        {"equiv tangle.javalite other.javalite --k 30", "Node.count"},
        {"scan Depot.java", "found: "}})
    for (const char* end : {"-TERM $!", "-KILL $(cat /proc/$!/task/$!/children)"}) {
      expect(fmt::format("rm -f r.sarif; : > err; heapsum {} --timeout 0 -j 1 --report "
                         "sarif=r.sarif --progress always 2> err & "
                         "await '{}' err && kill {} && ! wait $!",
                         command, progress, end),
             0);
      EXPECT_FALSE(is_successful()) << command << " " << end;
    }
  expect(
      "heapsum check tangle.javalite --k 30 --induction off --max-work 20000 --report "
      "sarif=r.sarif",
      10, "stopped the exploration");
  EXPECT_TRUE(is_successful());
}

TEST_F(ReportReaders, TheTestsOfAScanCompileForJava8AndFail) {
  write("T.java", R"(public class T {
  public static char third(String s) { return s.startsWith("  1") ? s.charAt(3) : '-'; }
  public boolean equals(Object o) { return o instanceof T; }
})");
  expect("heapsum scan T.java -j 1 --max-work 500000 -o made", 10);
  expect(
      "export CLASSPATH=made:/usr/share/java/junit4.jar; javac --release 8 -d made T.java "
      "made/T{Bug,Law}Test.java && "
      "java org.junit.runner.JUnitCore TBugTest",
      1, "StringIndexOutOfBoundsException");
}

}  // namespace
}  // namespace heapsum::testing::readers_test
