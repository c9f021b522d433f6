// SPDX-License-Identifier: Apache-2.0
// Generated tests replace nothing that a user wrote, nor each other. Those of a page show its counterexamples.
#include <fmt/format.h>

#include "../view/page_parts.hpp"
#include "cases.hpp"
#include "java/java_tests.hpp"

namespace heapsum::testing::generated_tests_test {
namespace {

class GeneratedTests : public CopiedCases {
 public:
  /// Compiles and runs the tests of the page of a check, as a reader would who copies them.
  void expect_page_passes(const std::string& subject, const std::string& options) const {
    expect("rm -rf copied; bounded check " + subject + ".java --report html=page.html " + options,
           10);
    for (const auto& test : PageParts(run("cat page.html").out).one("tests"))
      write("copied/" + test["file"].get<std::string>(), test["text"]);
    expect(
        "cd copied; export CLASSPATH=.:/usr/share/java/junit4.jar; javac -d . ../" + subject +
            ".java *.java && java -ea org.junit.runner.JUnitCore $(basename -s .java *Test.java)",
        0, "OK (1 test)");
  }
};

TEST_F(GeneratedTests, AreReplacedUntilSomebodyEditsThem) {
  for (const std::string program : {"Fare.java", "tangle.javalite"}) {
    const std::string testgen = "bounded testgen " + program + " --no-run -q -o out";
    expect(fmt::format("rm -rf out; {} && sed -i 's|/ riders|% riders|; s|(6 /|(7 /|' {}", testgen,
                       program),
           0);
    expect(testgen + " && test -z \"$(find out -name '*.old')\"", 0);
    expect("echo mine | tee -a out/*; cp -rT out before; " + testgen, 1,
           "is not overwritten: it was edited");
    expect("diff -r out before && rm -r before", 0);
  }
}

TEST_F(GeneratedTests, WithTheLineEndsOfWindowsAreNotEdited) {
  const std::string testgen = "bounded testgen Fare.java --no-run -q -o out";
  expect(testgen + R"( && sed -i 's/$/\r/' out/* && )" + testgen + " && ! ls out/*.old", 0);
}

TEST_F(GeneratedTests, OfClassesWithRelatedNamesGetFilesOfTheirOwn) {
  expect("bounded testgen parts --no-run -o out", 0);
  expect("grep ArithmeticException out/Part_DefectTest.java && grep weight out/PartDefectTest.java",
         0);
  expect("mkdir alone; cp parts/Part.java alone; bounded testgen alone/Part.java --no-run -o out",
         1, "it has the tests of another class");
}

TEST_F(GeneratedTests, OfAnotherOverloadAreKept) {
  write("Size.java", R"(public class Size {
  public Size(int n) {}
  public Size(boolean b) {}
  public static int of(int n) { return n < 0 ? 0 : 1; }
  public static int of(boolean b) { return b ? 7 : 8; }
})");
  for (const std::string name : {"of", "<init>"}) {
    const auto testgen = [&](char type) {
      return fmt::format("bounded testgen Size.java --no-run -q -o out --entry '{}({}){}'", name,
                         type, name == "of" ? 'I' : 'V');
    };
    expect(fmt::format("rm -rf out; {0} && {0} && ! ls out/*.old", testgen('Z')), 0);
    expect(testgen('I') + " && grep -E '[(](true|false)[)]' out/*.old", 0,
           "leaves an overload out");
  }
}

TEST_F(GeneratedTests, OfAPageShowItsCounterexamplesAndCompile) {
  HS_NEEDS_JUNIT();
  expect_page_passes("Locker", "--second-opinion off");
  // The machine has no model of the regular expression, so only calls on a JVM reach this division.
  write("Quota.java", R"(public class Quota {
  public static int of(int n) { return java.util.regex.Pattern.compile("a+").flags() + 6 / n; }
})");
  expect_page_passes("Quota", "--second-opinion on");
}

}  // namespace
}  // namespace heapsum::testing::generated_tests_test
