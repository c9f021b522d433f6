// SPDX-License-Identifier: Apache-2.0
// The runtime's own code and its models do what `java` does. The JDK is that on PATH: ./dev runtimes runs this with newer ones.
#include <string>

#include <gtest/gtest.h>

#include "java/java_programs.hpp"
#include "java/java_tests.hpp"
#include "java/marked_defects.hpp"
#include "java/right_answers.hpp"
#include "tool_run.hpp"

namespace heapsum::testing::java_runtime_test {
namespace {

using Json = nlohmann::json;

const std::string kHere = "proofs-tests/java/runtimes/";

/// 17 of "javac 17.0.15".
int release() { return std::stoi(shell("javac -version | cut -d' ' -f2").out); }

void expect_printed_as_by_java(const std::string& source) {
  const std::string name = std::filesystem::path(source).stem().string();
  const Compiled classes(source);
  const ToolRun java =
      shell(jdk_home() + "/bin/java -Dfile.encoding=UTF-8 -Dstdout.encoding=UTF-8 -cp " +
            classes.path() + " " + name);
  ASSERT_EQ(java.exit_code, 0) << java.err;
  const Json found = findings(classes.path(name + ".class"), {});
  ASSERT_EQ(found["paths"].size(), 1U);
  EXPECT_EQ(found["paths"][0]["outcome"], "returned");
  EXPECT_EQ(found["paths"][0]["printed"], java.out);
  const ToolRun text = heapsum({"run", classes.path(name + ".class"), "--quiet"});
  EXPECT_EQ(text.out.substr(0, java.out.size()), java.out);
}

void expect_right_answers(const std::string& source) {
  const Json found = Json::parse(
      heapsum({"check", source, "--class", std::filesystem::path(source).stem().string(),
               "--timeout", "0", "--report", "json"})
          .out);
  EXPECT_EQ(given_answers(found), right_answers(source)) << found["methods"].dump(1);
}

class Main : public ::testing::TestWithParam<std::string> {};

INSTANTIATE_TEST_SUITE_P(Programs, Main,
                         ::testing::ValuesIn(java_sources("proofs-tests/java/printing")),
                         name_of_file);

TEST_P(Main, PrintsWhatJavaPrints) {
  HS_NEEDS_JDK();
  expect_printed_as_by_java(GetParam());
}

TEST(JavaRuntime, IsCheckedOnUnknownInput) {
  HS_NEEDS_JDK();
  expect_right_answers(kHere + "Everyday.java");
}

TEST(JavaRuntime, SwitchesOnPatternsAreRunAndChecked) {
  HS_NEEDS_JDK();
  if (release() < 21) GTEST_SKIP() << "they are of Java 21";
  expect_printed_as_by_java(kHere + "Switches.java");
  expect_right_answers(kHere + "Shapes.java");
}

TEST(JavaRuntime, AVerdictCoversVirtualAndPlatformThreads) {
  HS_NEEDS_JDK();
  if (release() < 21) GTEST_SKIP() << "virtual threads need Java 21";
  const ScratchFile file(R"(import java.io.*;
class T {
  static void needsPlatform() { assert !Thread.currentThread().isVirtual(); }
  static void needsVirtual() { assert Thread.currentThread().isVirtual(); }
  static void copies(int b) throws IOException {
    ByteArrayOutputStream from = new ByteArrayOutputStream(), to = new ByteArrayOutputStream();
    OutputStream buffered = new BufferedOutputStream(to);
    from.write(b);
    from.writeTo(buffered);
    buffered.flush();
    assert to.size() == 1;
  }
})",
                         ".java");
  const auto expect = [&](const char* entry, int exit_code, const char* words) {
    const ToolRun run = heapsum({"check", file.name(), "--entry", entry});
    EXPECT_EQ(run.exit_code, exit_code) << run.out << run.err;
    EXPECT_TRUE(says(run, words)) << run.out;
  };
  expect("needsPlatform", 5, "unconfirmed: assertion failure");
  expect("needsVirtual", 10, "reproduced on a JVM");
  expect("copies", 0, "safe");
}

TEST(JavaRuntime, RunsTheTestsThatAreMade) {
  HS_NEEDS_JUNIT();
  const ScratchFolder folder;
  expect_all_pass(made("examples/java/LinkedStack.java", folder));
}

TEST(JavaRuntime, CompilesTheSourcesThatThePackageLineLeadsTo) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  folder.write("src/shop/model/Item.java",
               std::string_view("package shop.model; public class Item { public int count; }"));
  const std::string cart = folder.write(
      "src/shop/web/Cart.java",
      std::string_view(
          "package shop.web; class Cart { int each(shop.model.Item i) { return 6 / i.count; } }"));
  EXPECT_TRUE(says(heapsum({"check", cart}), "error: division by zero"));
}

TEST(JavaRuntime, KeepsNothingTrueWhereTheLibraryIsRaw) {
  HS_NEEDS_JDK();
  const ScratchFile file(
      "class T { static void m(java.util.LinkedList<T> all) { assert all == null || all.size() >= "
      "0; } }",
      ".java");
  EXPECT_EQ(heapsum({"check", file.name()}).exit_code, 0);
  EXPECT_EQ(heapsum({"check", file.name(), "--raw-library"}).exit_code, 10);
}

}  // namespace
}  // namespace heapsum::testing::java_runtime_test
