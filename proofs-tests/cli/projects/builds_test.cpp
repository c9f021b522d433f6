// SPDX-License-Identifier: Apache-2.0
// Builds, archives and Git revisions as they are: code that is skipped, unbuilt or stale is never safe.
#include <string>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "../reading/folder.hpp"
#include "java/java_tools.hpp"

namespace heapsum::testing::builds_test {
namespace {

constexpr const char* kCommit =
    "git init -q && git add -A && git -c user.name=n -c user.email=n@example.org commit -qm old";

class Builds : public ::testing::Test, public InputFolder {
 public:
  void SetUp() override { HS_NEEDS_JDK(); }

  /// Writes a class whose method of(n) returns the expression.
  void source(const std::string& root, const std::string& package, const std::string& name,
              const std::string& result) const {
    write(fmt::format("{}/{}/{}.java", root, package, name),
          fmt::format("{}\npublic class {} {{ public static int of(int n) {{ return {}; }} }}\n",
                      package.empty() ? "" : "package " + package + ";", name, result));
  }
  void must(const std::string& line) const { ASSERT_TRUE(ends(run(line), 0, "")) << line; }
  void build(const std::string& folder, const std::string& options = "") const {
    must(fmt::format("{0} -g {2} -d {1}/target/classes $(find {1}/src -name '*.java')",
                     jdk_tool("javac"), folder, options));
  }
  void expect(const std::string& command, int code, const std::string& words) const {
    EXPECT_TRUE(ends(run(command + " --replay off --max-work 3000000 -j 1"), code, words))
        << command;
  }
};

TEST_F(Builds, AModuleIsFoundWhateverItsFolderAndLanguage) {
  source("m/src/main/java", "p", "Part", "1 / n");
  build("m");
  write("root/pom.xml", "<project><modules><module>../flat</module></modules></project>");
  for (const char* folder : {"root/build", "root/target", "root/src/core", "root/build/x", "flat"})
    expect(fmt::format("rm -rf root/*/; mkdir -p {0}; cp -a m/* {0}; heapsum check root", folder),
           10, "division by zero");
  write("g/build.gradle", "");
  expect(
      "mkdir -p g/build/classes/scala; cp -a m/target/classes g/build/classes/scala/main; heapsum "
      "check g",
      10, "division by zero");
}

TEST_F(Builds, AnUnbuiltOrStaleSourceIsInconclusive) {
  write("pom.xml", "<project/>");
  source("a/src/main/java", "p", "Same", "n");
  write("a/src/main/java/p/Empty.java", "package p; // class Empty {}\n");
  write("a/src/main/java/p/Misnamed.java", "package p; class Other {}\n");
  build("a");
  source("a/src/test/resources/sample/src/main/java", "s", "Sample", "n");
  expect("heapsum check .", 0, "safe");
  source("b/src/main/java", "q", "Late", "1 / n");
  expect("heapsum check .", 5, "Late.java is not built");
  expect("heapsum check . --include of", 5, "Late.java is not built");
  expect("heapsum check . --include Same", 0, "safe");
  expect("heapsum check . --exclude q", 0, "safe");
  expect("heapsum equiv . .", 5, "Late.java is not built");
  write("a/src/main/kotlin/p/More.kt", "fun more(n: Int) = 1 / n\n");
  expect("heapsum check . --exclude q", 5, "More.kt is not built");
  must("rm -r b a/src/main/kotlin; touch -d yesterday a/target/classes/p/Other.class");
  expect("heapsum check .", 5, "Misnamed.java has changed");
  expect("heapsum equiv . . --entry Same.of", 5, "Misnamed.java has changed");
}

TEST_F(Builds, AClassThatADifferentOneHidesIsInconclusive) {
  write("pom.xml", "<project/>");
  source("a/src/main/java", "p", "Twin", "n");
  build("a");
  expect("cp -a a b; heapsum check .", 0, "safe");
  source("b/src/main/java", "p", "Twin", "1 / n");
  build("b");
  for (const std::string targets : {".", "a b --exclude x", "a/target/classes b/target/classes"})
    expect("touch a/pom.xml b/pom.xml; heapsum check " + targets, 5, "b/target/classes");
}

TEST_F(Builds, ASiblingModuleIsADependency) {
  source("core/src/main/java", "p", "Rate", "1");
  source("app/src/main/java", "q", "Use", "n / p.Rate.of(n)");
  build("core");
  build("app", "-cp core/target/classes");
  write("app/pom.xml", "<project/>");
  write("app/target/classpath.txt", "../../core/target/classes");
  expect("heapsum check app", 0, "safe");
  write(".gitignore", "target\n");
  must(kCommit);
  source("core/src/main/java", "p", "Rate", "0");
  expect("heapsum check app", 5, "Rate.java has changed");
  expect("heapsum equiv --git HEAD app", 10, "Use.of");
}

TEST_F(Builds, ContractsInAnotherEncodingAreNotDropped) {
  write("pom.xml", "<project/>");
  write("src/main/java/Size.java",
        "class Size { // \xE9\n  //@ ensures \\result > 0;\n  static int of(int n) { return n; } "
        "}\n");
  build(".", "-encoding ISO-8859-1");
  expect("heapsum check .", 5, "--encoding");
  expect("heapsum check . --encoding ISO-8859-1", 10, "postcondition");
}

TEST_F(Builds, ASpringBootJarOrAWarHasClassesAndLibraries) {
  source("src", "p", "Rate", "n - 4");
  source("src", "q", "Use", "8 / p.Rate.of(n)");
  build(".");
  must(
      "cd target; zip='python3 -m zipfile -c'; mkdir -p WEB-INF/lib && $zip WEB-INF/lib/p.jar "
      "classes/p && rm -r classes/p && "
      "mv classes WEB-INF && $zip ../app.war WEB-INF && mv WEB-INF BOOT-INF && $zip ../app.jar "
      "BOOT-INF");
  expect("heapsum check app.war", 10, "q/Use.java:2: error: division by zero");
  expect("heapsum scan app.jar --fail-on all", 10, "calls build: 1 of 1");
}

TEST_F(Builds, TheOldVersionOfAFileHasItsOldCallees) {
  source(".", "", "Rate", "n");
  source(".", "", "Fee", "Rate.of(n)");
  must(std::string(kCommit) + " && mkdir old && cp *.java old");
  source(".", "", "Rate", "n + 1");
  for (const std::string versions :
       {"--git HEAD Fee.java", "--git HEAD Fee.java -cp .", "old/Fee.java Fee.java"})
    expect("heapsum equiv " + versions, 10, "Fee.of");
}

TEST_F(Builds, GitTakesAPackageOrTheRootOfABuild) {
  write("pom.xml", "<project/>");
  source("a/src/main/java", "p", "Rate", "n");
  source("a/src/main/java", "q", "Fee", "p.Rate.of(n)");
  source("b/src/main/java", "r", "Bill", "q.Fee.of(n)");
  must(kCommit);
  expect("heapsum equiv --git HEAD .", 0, "equivalent");
  source("a/src/main/java", "p", "Rate", "n + 1");
  expect("heapsum equiv --git HEAD .", 10, "Bill.of");
  expect("cd a/src/main/java; heapsum equiv --git HEAD q --format sarif", 10,
         R"("uri": "a/src/main/java/q/Fee.java")");
  write("b/src/main/kotlin/More.kt", "fun more() = 1\n");
  expect("heapsum equiv --git HEAD .", 2, "only Java sources");
}

TEST_F(Builds, AnInputMayHaveASubclassFromTheFolderOfASource) {
  write("p/Box.java",
        "package p; public class Box { int size() { return 1; }\n  static int share(Box b) { "
        "return b == null ? 0 : 9 / b.size(); } }");
  write("p/Mid.java", "package p; class Mid extends Box {}");
  write("p/Broken.java", "package p; class Broken { Missing m; Box b = new Box(); }");
  expect("heapsum check p/Box.java", 0, "safe");
  write("p/Maker.java",
        "package p; class Maker { static Object make() { return new Mid() { int size() { return 0; "
        "} }; } }");
  expect("heapsum check p/Box.java", 10, "division by zero");
  expect("heapsum check p/Box.java p/Mid.java", 10, "division by zero");
  write("p/Maker.java", "package p; class Maker extends Box { Missing m; }");
  expect("heapsum check p/Box.java", 5, "Maker.java");
}

TEST_F(Builds, ASubclassInTheFolderOwesTheContractsThatItInherits) {
  write("p/A.java", "package p; class A {\n//@ ensures \\result > 0;\nint f() { return 1; } }");
  write("p/B.java",
        "package p; class B extends A {\n//@ also ensures \\result > 1;\nint f() { return 2; } }");
  expect("heapsum check p", 0, "safe");
  write("p/B.java", "package p; class B extends A { int f() { return 0; } }");
  for (const std::string target : {"p", "p/A.java"}) {
    const ToolRun checked = run("heapsum check --replay off --timeout 0 " + target);
    EXPECT_TRUE(checked.exit_code == 5 || checked.exit_code == 10) << checked.out << checked.err;
  }
}

}  // namespace
}  // namespace heapsum::testing::builds_test
