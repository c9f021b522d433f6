// SPDX-License-Identifier: Apache-2.0
// check and testgen of several files, folders, jars, packages and built projects.
#include <set>
#include <string>

#include <gtest/gtest.h>

#include "../reading/folder.hpp"
#include "java/java_tools.hpp"

namespace heapsum::testing::project_targets_test {
namespace {

using Places = std::set<std::string>;

constexpr const char* kPrice =
    "package shop;\npublic class Price {\n"
    "  public static int each(int total, int n) { return total / n; }\n"
    "  public static int none() { return 0; }\n}\n";
// Both are called Util.java, and fail in the same line and in the same words.
constexpr const char* kShopUtil =
    "package shop;\npublic class Util {\n  public static int part(int n) { return 1 / n; }\n}\n";
constexpr const char* kCartUtil =
    "package shop.cart;\npublic class Util {\n  public static int part(int n) { return 1 / n; }\n"
    "  public static int other(int n) { return shop.Util.part(n); }\n}\n";

void write_shop(const InputFolder& folder, const std::string& sources) {
  folder.write(sources + "/shop/Price.java", kPrice);
  folder.write(sources + "/shop/Util.java", kShopUtil);
  folder.write(sources + "/shop/cart/Util.java", kCartUtil);
}

/// Returns the source locations of the defects that check prints.
Places defects(const InputFolder& folder, const std::string& arguments) {
  const ToolRun run = folder.run("heapsum check --replay off --timeout 0 " + arguments);
  EXPECT_EQ(run.exit_code, 10) << arguments << "\n" << run.out << run.err;
  Places all;
  for (const std::string& line : lines_of(run.out))
    if (const std::size_t end = line.find(": error: "); end != std::string::npos)
      all.insert(line.substr(0, end));
  return all;
}

Places all_below(const std::string& sources) {
  return {sources + "shop/Price.java:3", sources + "shop/Util.java:3",
          sources + "shop/cart/Util.java:3"};
}

TEST(Project, AFolderOfSourcesIsCheckedWithPathsFromItsRoot) {
  HS_NEEDS_JDK();
  const InputFolder folder;
  write_shop(folder, "my src");
  folder.write("my src/shop/Price.java", std::string("\xEF\xBB\xBF") + kPrice);
  folder.write("my src/.old/shop/Price.java", "not Java");
  const ToolRun run = folder.run("heapsum check 'my src' --timeout 0 --progress always");
  EXPECT_TRUE(ends(run, 10, "shop/Price.java:3: error: division by zero"));
  EXPECT_TRUE(says(run, "found: my src/shop/cart/Util.java:3: division by zero in Util.part"))
      << run.err;
  EXPECT_EQ(defects(folder, "'my src'"), all_below("my src/"));
  EXPECT_EQ(defects(folder, "'my src' --include cart.Util.other"),
            Places{"my src/shop/Util.java:3"});
  EXPECT_EQ(defects(folder, "'my src' --exclude shop/cart/ --exclude 'P*.each'"),
            Places{"my src/shop/Util.java:3"});
  EXPECT_EQ(defects(folder, "'my src' --entry Price.each"), Places{"my src/shop/Price.java:3"});
  EXPECT_EQ(defects(folder, "'my src' --class shop.Price"), Places{"my src/shop/Price.java:3"});
  EXPECT_TRUE(ends(folder.run("heapsum check 'my src' --include sho"), 2, "nearest names: shop"));
  EXPECT_TRUE(ends(folder.run("heapsum check 'my src' --exclude shop"), 2, "leave no method"));
  EXPECT_TRUE(ends(folder.run("heapsum check 'my src' --entry each"), 2, "--entry C.each"));
  const std::string line = "heapsum check 'my src' --replay off --max-work 1000000 -v -j ";
  EXPECT_EQ(folder.run(line + "1").out, folder.run(line + "4").out);
}

TEST(Project, ANestedClassIsFoundByItsBinaryNameWithoutItsPackage) {
  HS_NEEDS_JDK();
  const InputFolder folder;
  folder.write(
      "src/lists/Lane.java",
      "package lists; class Lane { static class Post { static class Tip { void m() {} } } }");
  for (const std::string name : {"Lane$Post$Tip", "Post$Tip", "Post.Tip", "lists.Lane$Post$Tip"})
    EXPECT_TRUE(
        ends(folder.run("heapsum check src --replay off --entry '" + name + ".m'"), 0, "safe"));
  EXPECT_TRUE(ends(folder.run("heapsum check src --entry 'ost$Tip.m'"), 2, "has no class"));
}

TEST(Project, OfSeveralFilesOnlyThoseThatAreNamedAreChecked) {
  HS_NEEDS_JDK();
  const InputFolder folder;
  write_shop(folder, "src");
  EXPECT_EQ(defects(folder, "src/shop/Price.java src/shop/cart/Util.java --exclude other"),
            (Places{"src/shop/Price.java:3", "src/shop/cart/Util.java:3"}));
}

TEST(Project, CompiledClassesAreFoundInFoldersJarsPackagesAndBuilds) {
  HS_NEEDS_JDK();
  const InputFolder folder;
  write_shop(folder, "maven/app/src/main/java");
  folder.write("maven/pom.xml", "<project/>");
  EXPECT_TRUE(ends(folder.run("heapsum check maven"), 2, "hint: mvn compile"));
  folder.write("gradle/build.gradle.kts", "");
  ASSERT_TRUE(ends(
      folder.run(jdk_tool("javac") + " -g -d classes $(find maven -name '*.java') && " +
                 jdk_tool("jar") +
                 " cf shop.jar -C classes . && (echo '#!/bin/sh'; cat shop.jar) > tool && "
                 "mkdir -p maven/app/target gradle/build/classes/java && "
                 "cp -r classes maven/app/target && cp -r classes gradle/build/classes/java/main"),
      0, ""));
  EXPECT_EQ(defects(folder, "maven"), all_below("maven/app/src/main/java/"));
  EXPECT_EQ(defects(folder, "maven/app/target/classes"), all_below("maven/app/src/main/java/"));
  for (const char* target : {"gradle", "classes", "classes/shop", "shop.jar", "tool",
                             "shop -cp shop.jar", "shop -cp classes", "shop -cp './*'"})
    EXPECT_EQ(defects(folder, target), all_below("")) << target;
  EXPECT_EQ(defects(folder, "shop.cart shop.Price -cp shop.jar --exclude other"),
            (Places{"shop/Price.java:3", "shop/cart/Util.java:3"}));
  EXPECT_TRUE(ends(folder.run("heapsum check nothing -cp shop.jar"), 2, "no such file, package"));
  EXPECT_TRUE(ends(folder.run("touch -d tomorrow maven/app/src/main/java/shop/Price.java; "
                              "heapsum check maven --include none"),
                   5, "Price.java has changed since the last build"));

  // The class that cart.Util calls becomes a dependency.
  ASSERT_EQ(folder.run("rm gradle/build/classes/java/main/shop/Util.class").exit_code, 0);
  const std::string other = "heapsum check gradle --include other --replay off";
  EXPECT_TRUE(ends(folder.run(other), 5, "the class path lacks shop.Util\n  hint: add this"));
  folder.write("lists/path.txt", "\xEF\xBB\xBF../shop.jar\r\n");
  EXPECT_EQ(defects(folder, "gradle --include other --class-path-file lists/path.txt"),
            Places{"shop/cart/Util.java:4"});
  folder.write("gradle/build/classpath.txt", "../../classes");
  EXPECT_TRUE(ends(folder.run(other), 5, "the class path lacks shop.Util"));
  folder.write("gradle/build/classpath.txt", "../../shop.jar");
  EXPECT_EQ(defects(folder, "gradle --include other"), Places{"shop/cart/Util.java:4"});

  folder.write("gradle/build/classes/java/main/shop/Price.class", "damaged");
  EXPECT_TRUE(ends(folder.run("heapsum check gradle --replay off"), 10, "Price.class: offset"));
}

TEST(Project, ASourceWithContractsIsCheckedAgainstThem) {
  HS_NEEDS_JDK();
  const InputFolder folder;
  folder.write("src/shop/Price.java", kPrice);
  folder.write("src/shop/Stock.java",
               "package shop;\npublic class Stock {\n  //@ ensures \\result > n;\n"
               "  public static int more(int n) { return n + Price.none(); }\n}\n");
  const ToolRun run = folder.run("heapsum check src --timeout 0");
  EXPECT_TRUE(ends(run, 10, "shop/Stock.java:3"));
  EXPECT_TRUE(says(run, "error: postcondition failure")) << run.out;
  EXPECT_TRUE(says(run, "shop/Price.java:3: error: division by zero")) << run.out;
}

TEST(Project, TestgenWritesTheTestsOfEachClass) {
  HS_NEEDS_JDK();
  const InputFolder folder;
  write_shop(folder, "src");
  const ToolRun run = folder.run("heapsum testgen src --no-run --timeout 0 -o out");
  for (const char* file : {"out/shop/PriceTest.java", "out/shop/UtilDefectTest.java",
                           "out/shop/cart/UtilDefectTest.java"})
    EXPECT_TRUE(ends(run, 0, file));
}

TEST(Project, WhatHasNoJavaIsRefused) {
  const InputFolder folder;
  folder.write("empty/notes.txt", "");
  folder.write("a.javalite", "");
  folder.write("broken.jar", "no archive");
  EXPECT_TRUE(ends(folder.run("heapsum check empty"), 2, "without .java or .class files"));
  EXPECT_TRUE(ends(folder.run("heapsum check broken.jar"), 2, "expected an archive"));
  EXPECT_TRUE(ends(folder.run("heapsum check a.javalite empty"), 1, "one argument too many"));
  EXPECT_TRUE(ends(folder.run("heapsum check A.java a.javalite"), 2, "is not a Java source"));
  EXPECT_TRUE(ends(folder.run("heapsum check a.javalite --include m"), 1, "only to Java"));
}

TEST(Project, AFailureInAJarIsShownAtEachCallThatLeadsThere) {
  HS_NEEDS_JDK();
  const InputFolder folder;
  folder.write("lib/Guards.java",
               "public class Guards {\n  public static int index(int at, int size) {\n"
               "    if (at < 0 || at >= size) throw new IndexOutOfBoundsException();\n"
               "    return at;\n  }\n}\n");
  folder.write(
      "Guard.java",
      "public class Guard {\n"
      "  static int first(int at, int size) { return at < 0 ? 0 : Guards.index(at, size); }\n"
      "  static int second(int at) { return at >= 0 ? 0 : Guards.index(at, 1); }\n}\n");
  ASSERT_TRUE(ends(folder.run(jdk_tool("javac") + " lib/Guards.java && " + jdk_tool("jar") +
                              " cf guards.jar -C lib Guards.class"),
                   0, ""));
  EXPECT_EQ(defects(folder, "Guard.java -cp guards.jar"), (Places{"Guard.java:2", "Guard.java:3"}));
}

}  // namespace
}  // namespace heapsum::testing::project_targets_test
