// SPDX-License-Identifier: Apache-2.0
// The models of the JDK leave open what a JVM leaves open, and fail where it fails.
#include "java/java_tests.hpp"

namespace heapsum::testing::models_test {
namespace {

int exit_code_of(const std::string& body) {
  const ScratchFolder folder;
  const std::string file = folder.write(
      "Use.java",
      "import java.io.*; import java.util.*; class Use { static void m() { " + body + " } }");
  return heapsum({"check", file, "--entry", "m", "--timeout", "0"}).exit_code;
}

/// The JVM's own choice decides whether it confirms the defect.
bool is_open_or_fails(int exit_code) { return exit_code == 5 || exit_code == 10; }

TEST(Models, AnImmutableSetHasEachOfItsOrders) {
  HS_NEEDS_JDK();
  for (const std::string first : {"4", "5"})
    EXPECT_PRED1(is_open_or_fails,
                 exit_code_of("assert Set.of(4, 5).iterator().next() == " + first + ";"));
  EXPECT_EQ(exit_code_of("int s = 0; for (int x : Set.of(4, 5)) s += x; assert s == 9;"), 0);
}

TEST(Models, OnlyTheLastBitOfAPowerIsOpen) {
  HS_NEEDS_JDK();
  EXPECT_PRED1(is_open_or_fails,
               exit_code_of("assert Math.pow(3, 0.3) == StrictMath.pow(3, 0.3);"));
  EXPECT_EQ(exit_code_of("assert Math.pow(3, 4) == 81 && Math.pow(3, 0.3) > 1.39;"), 0);
  EXPECT_EQ(exit_code_of("assert Math.pow(3, 0.3) > 1.4;"), 10);
}

TEST(Models, PrintFailsIfToStringReturnsNull) {
  HS_NEEDS_JDK();
  EXPECT_EQ(
      exit_code_of("System.out.print(new Object() { public String toString() { return null; } });"),
      10);
}

TEST(Models, AFormatThatFailsHasPrintedItsBeginning) {
  HS_NEEDS_JDK();
  EXPECT_EQ(exit_code_of(R"(Writer w = new StringWriter();
      try { new PrintWriter(w).format("ab%s"); } catch (RuntimeException e) { assert w.toString().length() != 2; })"),
            10);
}

}  // namespace
}  // namespace heapsum::testing::models_test
