// SPDX-License-Identifier: Apache-2.0
// A likely mistake gets a message that names its remedy.
#include <string>

#include <gtest/gtest.h>

#include "../reading/folder.hpp"

namespace heapsum::testing::likely_mistakes_test {
namespace {

class LikelyMistakes : public ::testing::Test {
 protected:
  void SetUp() override {
    folder_.write("cell.javalite",
                  "(((class Cell ([int value]) ((int get (this $ value))))) (Cell get))");
  }

  InputFolder folder_;
};

TEST_F(LikelyMistakes, TextInAFileNamedForAnotherFormatIsKeptWithAWarning) {
  for (const auto& [command, format] :
       {std::pair("run", "html"), std::pair("check", "json"), std::pair("compare", "csv")}) {
    const std::string line = std::string("heapsum ") + command + " cell.javalite -o out." + format;
    const ToolRun warned = folder_.run(line + " && cat out." + format);
    EXPECT_TRUE(ends(warned, 0, std::string("gets plain text; add --format ") + format)) << command;
    EXPECT_NE(warned.out.find("Cell.get"), std::string::npos) << command;
    for (const std::string& chosen :
         {std::string(" --format text"), std::string(" --report ") + format})
      EXPECT_FALSE(says(folder_.run(line + chosen), "warning")) << command << chosen;
  }
  EXPECT_FALSE(says(folder_.run("heapsum run cell.javalite -o json"), "warning"));
}

TEST_F(LikelyMistakes, AnExtensionOfAFormatThatTheCommandLacksGetsItsFormats) {
  EXPECT_TRUE(
      ends(folder_.run("heapsum run cell.javalite -o x.csv && grep -q Cell.get x.csv"), 0,
           "x.csv gets plain text; run has no --format csv, only dot, html, json, smt2, text"));
  EXPECT_TRUE(ends(folder_.run("heapsum diff cell.javalite -o x.html"), 0,
                   "diff has no --format html, only json, text"));
  EXPECT_TRUE(ends(folder_.run("heapsum compare cell.javalite --k 1 -o x.pdf"), 0,
                   "compare has no --format pdf"));
}

TEST_F(LikelyMistakes, TheUsualExtensionsOfAFormatGetTheWarningInEachCommand) {
  folder_.write("any.javalite", "(((class Any () ((bool ok true)))) (Any ok))");
  for (const auto& [command, warning] :
       {std::pair("run -o X.JSON", "plain text; add --format json"),
        {"compare --k 1 -o x.tex", "plain text; add --format latex"},
        {"check -o x.xml", "plain text; add --format junit-xml"},
        {"enumerate --assume-method ok -o x.json", "plain text; add --format json"},
        {"sample -o x.dot", "plain text; add --format dot"},
        {"view -o x.json", "HTML; add --format json"}})
    EXPECT_TRUE(ends(folder_.run(std::string("heapsum ") + command + " any.javalite"), 0, warning))
        << command;
  for (const char* command :
       {"run -o x.txt", "run -o x.log", "view -o x.html", "sample --format json -o x.json"}) {
    const ToolRun run = folder_.run(std::string("heapsum ") + command + " any.javalite");
    EXPECT_EQ(run.exit_code, 0) << command;
    EXPECT_FALSE(says(run, "warning")) << command;
  }
}

TEST_F(LikelyMistakes, ABuildFileNamesItsProject) {
  folder_.write("shop/pom.xml", "<project/>");
  folder_.write("build.gradle", "plugins {}");
  EXPECT_TRUE(ends(folder_.run("heapsum check shop/pom.xml"), 2, "heapsum check shop\n"));
  EXPECT_TRUE(ends(folder_.run("heapsum run build.gradle"), 2, "heapsum check .\n"));
  folder_.write("shop/settings.gradle.kts", "include()");
  EXPECT_TRUE(
      ends(folder_.run("heapsum check shop/settings.gradle.kts"), 2, "heapsum check shop\n"));
  EXPECT_TRUE(ends(folder_.run("heapsum scan shop/pom.xml"), 2, "heapsum scan shop\n"));
  EXPECT_TRUE(ends(folder_.run("heapsum scan build.gradle"), 2, "heapsum scan .\n"));
}

TEST_F(LikelyMistakes, AValueInQuotesIsNotTakenForAMissingObject) {
  const auto with = [&](const std::string& value) {
    folder_.write("heap.json",
                  R"({"this": "o", "objects": {"o": {"class": "Cell", "fields": {"value": ")" +
                      value + "\"}}}}");
    return folder_.run("heapsum run cell.javalite --mode concrete --heap heap.json");
  };
  for (const std::string value : {"7", "-1.5", "null"})
    EXPECT_TRUE(ends(with(value), 2, "write the value " + value + " without quotes"));
  EXPECT_TRUE(ends(with("o9"), 2, "there is no object 'o9'"));
}

TEST_F(LikelyMistakes, AMethodWithoutTheBracketsOfItsListGetsOneError) {
  folder_.write("bare.javalite",
                "(((class Cell ([Cell next]) (Cell get (this $ next)))) (Cell get))");
  const ToolRun run = folder_.run("heapsum run bare.javalite");
  EXPECT_TRUE(ends(run, 2, "put brackets around all methods"));
  EXPECT_EQ(run.err.find("error:"), run.err.rfind("error:")) << run.err;
}

TEST_F(LikelyMistakes, TwoExpressionsAfterInAreSentToBegin) {
  folder_.write("two.javalite", "(((class A () ((int f (var int x := 0 in (x := 1) x))))) (A f))");
  EXPECT_TRUE(ends(folder_.run("heapsum run two.javalite"), 2,
                   "several expressions after 'in' go into (begin e ...)"));
  folder_.write("none.javalite", "(((class A () ((int f (var int x := 0 in))))) (A f))");
  EXPECT_TRUE(
      ends(folder_.run("heapsum run none.javalite"), 2, "its form is (var T x := e in e)\n"));
}

TEST_F(LikelyMistakes, ParametersInOnePairOfBracketsAreToldFromALongerBody) {
  const auto run_with = [&](const std::string& list) {
    folder_.write("a.javalite", "(((class A () ((int f " + list + " 1)))) (A f))");
    return folder_.run("heapsum run a.javalite");
  };
  for (const char* list : {"[int a, int b]", "[int a,int b]", "[int a, b]", "[A a bool b]",
                           "[(array int) a int b]", "([int a, int b])"})
    EXPECT_TRUE(ends(run_with(list), 2, "each parameter has its own brackets")) << list;
  for (const char* list : {"(a := 1)", "(begin a b c)", "(this @ f a)", "(a := \"b, c\")"})
    EXPECT_TRUE(ends(run_with(list), 2, "a longer body goes into (begin e ...)")) << list;
}

TEST_F(LikelyMistakes, AnUnknownInvariantGetsTheMethodsThatCanBeAssumed) {
  folder_.write("a.javalite", R"((((class A () ((bool ok true) (bool has [int n] true) (int size 0)
    (static bool fine [A a] true) (static bool always true)))) (A size)))");
  const std::string hint = "hint: these methods can be assumed: A.ok, A.fine\n";
  for (const std::string name : {"valid", "A.valid", "B.ok", "A.ok --assume-method valid"}) {
    const std::string rest = " a.javalite --assume-method " + name;
    EXPECT_TRUE(ends(folder_.run("heapsum run" + rest), 2, hint)) << name;
    EXPECT_TRUE(ends(folder_.run("heapsum check" + rest), 2, hint)) << name;
    EXPECT_TRUE(ends(folder_.run("heapsum equiv a.javalite" + rest), 1, hint)) << name;
  }
  EXPECT_TRUE(ends(folder_.run("heapsum run cell.javalite --assume-method valid"), 2,
                   "hint: no method can be assumed; write an instance method"));
}

TEST_F(LikelyMistakes, AnUnknownInvariantOfTwoJavaVersionsGetsTheLikelyOnes) {
  folder_.write("T.java", R"(class T {
    boolean repOK() { return true; }
    boolean has(int n) { return false; }
    int size() { return 0; } })");
  EXPECT_TRUE(ends(folder_.run("heapsum equiv T.java T.java --assume-method valid"), 1,
                   "no method valid\n  hint: these methods can be assumed: T.repOK\n"));
}

TEST_F(LikelyMistakes, DiffOfTwoProgramsNamesEquiv) {
  EXPECT_TRUE(ends(folder_.run("heapsum diff cell.javalite cell.javalite"), 1,
                   "heapsum equiv OLD NEW compares two versions"));
  EXPECT_TRUE(ends(folder_.run("heapsum run cell.javalite cell.javalite"), 1,
                   "too many\n  hint: heapsum run --help"));
}

TEST_F(LikelyMistakes, AnImageFormatNamesTheOptionThatDrawsThePicture) {
  for (const auto& [command, hint] :
       {std::pair("run --format svg", "--format dot | dot -Tsvg > FILE.svg"),
        {"enumerate --assume-method get --format=png", "--format dot | dot -Tpng > FILE.png"},
        {"check --format svg", "--dot DIR writes each counterexample for Graphviz"},
        {"compare --format svg", "--plot FILE.svg"},
        {"diff --format svg", "hint: heapsum diff --help"},
        {"run --format xml", "hint: heapsum run --help"}})
    EXPECT_TRUE(ends(folder_.run(std::string("heapsum ") + command + " cell.javalite"), 1, hint))
        << command;
}

TEST_F(LikelyMistakes, AMistypedEntryIsNotBlamedOnALineOfTheFile) {
  for (const std::string entry : {"gett", "Cell.gett", "Cel.get"})
    EXPECT_TRUE(ends(folder_.run("heapsum run cell.javalite --entry " + entry), 2,
                     "cell.javalite: error: "));
  folder_.write("bad.javalite", "(((class C () ((int get x)))) (C get))");
  EXPECT_TRUE(
      ends(folder_.run("heapsum run bad.javalite --entry get"), 2, "bad.javalite:1:25: error: "));
}

TEST_F(LikelyMistakes, ADeliberateThrowNamesFailOnWhichMakesItAWarning) {
  folder_.write("T.java", R"(public class T {
    public static void refuse(int n) { if (n < 0) throw new IllegalArgumentException(); }
    public static int divide(int n) { return 7 / n; } })");
  const std::string line = "heapsum check T.java -j 1 --max-work 500000";
  EXPECT_TRUE(ends(folder_.run(line + " --entry refuse"), 10, "--fail-on bug keeps them"));
  const ToolRun both = folder_.run(line + " --fail-on bug");
  EXPECT_TRUE(ends(both, 10, "T.java:2: warning: uncaught exception"));
  EXPECT_TRUE(ends(both, 10, "T.java:3: error: division"));
  EXPECT_FALSE(says(both, "hint: "));
}

TEST_F(LikelyMistakes, EqualsShowsAClassTestOnlyIfItsArgumentMayHaveAnotherClass) {
  folder_.write("T.java", R"(class T {
    static void text(String word) { assert !"go".equals(word); }
    static void any(Object word) { assert !"go".equals(word); } })");
  const ToolRun text = folder_.run("heapsum run T.java --entry text");
  EXPECT_TRUE(ends(text, 0, "word.length() = 2"));
  EXPECT_FALSE(says(text, "is a String")) << text.out;
  EXPECT_TRUE(ends(folder_.run("heapsum run T.java --entry any"), 0, "word is a String"));
}

}  // namespace
}  // namespace heapsum::testing::likely_mistakes_test
