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
