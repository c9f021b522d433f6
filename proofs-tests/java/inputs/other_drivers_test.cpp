// SPDX-License-Identifier: Apache-2.0
// Drivers that were written for Symbolic PathFinder and JBSE, with heapsum's stand-ins and with classes like the tools' own.
#include <string>

#include "../../cli/reading/folder.hpp"
#include "java/java_tests.hpp"

namespace heapsum::testing::other_drivers_test {
namespace {

class OtherDrivers : public ::testing::Test {
 protected:
  void SetUp() override { HS_NEEDS_JUNIT(); }

  [[nodiscard]] ToolRun run(const std::string& command) const {
    return folder_.run("unset HEAPSUM_SECOND_OPINION; heapsum " + command +
                       " D.java -j 1 --max-work 300000");
  }
  void compile_library(const std::string& file, const std::string& source) const {
    folder_.write("tool/" + file, source);
    ASSERT_EQ(folder_.run("javac -d lib tool/" + file).exit_code, 0);
  }
  /// Expects assertion failures at exactly these lines, each reproduced on a JVM.
  void expect_failures(const std::string& options, const std::vector<int>& lines) const {
    const ToolRun found = run("check --format json " + options);
    ASSERT_EQ(found.exit_code, 10) << found.out << found.err;
    const auto report = nlohmann::json::parse(found.out);
    std::vector<int> failed;
    for (const auto& d : report["defects"]) {
      failed.push_back(d["where"]["line"]);
      EXPECT_NE(d["replayed_on"].dump().find("Java virtual machine"), std::string::npos) << d;
    }
    EXPECT_EQ(failed, lines) << options;
  }

  InputFolder folder_;
};

constexpr const char* kLazyDriver = R"(import gov.nasa.jpf.symbc.Debug;
  public class D {
    static class Box { int n; }
    D next;
    public static void main(String[] words) {
      D d = (D) Debug.makeSymbolicRef("d", new D());
      Box box = (Box) Debug.makeSymbolicRef("box", new Box());
      Debug.printPC("a"); Debug.printHeapPC("b"); Debug.printSymbolicRef(d, Debug.getSolvedPC());
      assert d != null;
      assert d.next != d;
      assert box == null || box.n != 7;
    }
  })";

constexpr const char* kAssertingDriver = R"(import static jbse.meta.Analysis.*;
  public class D {
    D next;
    public void m(int x) {
      assume(x > 0);
      if (x == 9) ignore();
      ass3rt(x != 0 && x != 9);
      ass3rt(x != 3);
      ass3rt(next != this);
      if (x == 4) fail();
    }
  })";

TEST_F(OtherDrivers, ASymbolicReferenceIsNullOrAnyObjectOfTheArgumentsClass) {
  folder_.write("D.java", kLazyDriver);
  for (const char* mode : {"", "--mode lazy"}) expect_failures(mode, {9, 10, 11});
  const ToolRun made = run("testgen");
  EXPECT_TRUE(ends(made, 0, "DDefectTest.java: 3 tests"));
}

TEST_F(OtherDrivers, NativePrintingCallsAreSkipped) {
  folder_.write("D.java", kLazyDriver);
  compile_library("Debug.java", R"(package gov.nasa.jpf.symbc; public class Debug {
      public static native Object makeSymbolicRef(String s, Object o);
      public static native String getSolvedPC();
      public static native void printPC(String s);
      public static native void printHeapPC(String s);
      public static native void printSymbolicRef(Object o, String s); })");
  expect_failures("-cp lib", {9, 10, 11});
}

TEST_F(OtherDrivers, ASymbolicReferenceWithoutAClassIsAReason) {
  folder_.write("D.java", R"(class D { public static void main(String[] words) {
      gov.nasa.jpf.symbc.Debug.makeSymbolicRef("d", null); } })");
  EXPECT_TRUE(ends(run("check"), 5, "makeSymbolicRef of null"));
}

TEST_F(OtherDrivers, EachAssertionOfJbseFailsAtItsOwnLineUnderTheAssumptions) {
  folder_.write("D.java", kAssertingDriver);
  expect_failures("", {8, 9, 10});
}

TEST_F(OtherDrivers, AnAssertionThatWouldEndTheJvmIsReproducedToo) {
  folder_.write("D.java", kAssertingDriver);
  compile_library("Analysis.java", R"(package jbse.meta; public class Analysis {
      public static void assume(boolean holds) { if (!holds) ignore(); }
      public static void ass3rt(boolean holds) { if (!holds) fail(); }
      public static void ignore() { System.exit(99); }
      public static void fail() { System.exit(98); } })");
  expect_failures("-cp lib", {8, 9, 10});
}

TEST_F(OtherDrivers, NoHandlerHidesAnAssertionOfJbse) {
  folder_.write("D.java", R"(import jbse.meta.Analysis;
  public class D {
    static void ignored(int x) { try { Analysis.ass3rt(x != 3); } catch (Throwable t) { } }
    static void replaced(int x) { try { if (x == 4) Analysis.fail(); }
                                  catch (Error e) { throw new IllegalStateException(); } }
  })");
  expect_failures("", {3, 4});
}

TEST_F(OtherDrivers, ARangeOfPathFinderHasItsBoundsInEitherOrder) {
  folder_.write("D.java", R"(import gov.nasa.jpf.vm.Verify;
  public class D {
    public static void main(String[] words) {
      int n = Verify.getInt(3, 1), m = Verify.random(-2);
      assert 1 <= n && n <= 3 && -2 <= m && m <= 0;
      assert n != 2;
      assert m != -1;
      assert Verify.getIntFromList(5, 7) != 6;
      assert Verify.getIntFromList(5, 7) != 7;
    }
  })");
  expect_failures("", {6, 7, 9});
}

TEST_F(OtherDrivers, AValueOfPathFinderKeepsItsPromise) {
  folder_.write("D.java", R"(import gov.nasa.jpf.symbc.Debug;
  public class D {
    public static void main(String[] words) {
      String s = Debug.makeSymbolicString("s", 2);
      assert s.length() == 2 && Debug.makeSymbolicNull("n") == null && !Debug.matchAbstractState(s);
      assert s.charAt(1) != 'x';
      assert Debug.addSymbolicInt(1, "i") != 5;
    }
  })");
  expect_failures("", {6, 7});
  compile_library("Debug.java", R"(package gov.nasa.jpf.symbc; public class Debug {
      public static native char makeSymbolicChar(String s);
      public static native Object makeSymbolicNull(String s);
      public static native int addSymbolicInt(int n, String s);
      public static native boolean matchAbstractState(Object o);
      public static String makeSymbolicString(String s, int n) {
        return new String(new char[] {makeSymbolicChar(s), makeSymbolicChar(s)}); } })");
  expect_failures("-cp lib", {6, 7});
}

TEST_F(OtherDrivers, AnnotationsCompileAndACallWithoutAModelIsAReason) {
  folder_.write("D.java", R"java(import gov.nasa.jpf.symbc.*;
  public class D {
    @Symbolic("true") int n;
    @Concrete("true") @Partition({"n>0"}) @Preconditions("n>1") void m() {
      gov.nasa.jpf.vm.Verify.beginAtomic();
      Debug.makeFieldsSymbolic("this", this);
    }
  })java");
  EXPECT_TRUE(ends(run("check"), 5, "makeFieldsSymbolic"));
}

TEST_F(OtherDrivers, ASourceThatJavacFindsGetsTheClassesThatItNames) {
  folder_.write("D.java", R"(public class D {
    public static void main(String[] words) { assert Die.roll() != 6; } })");
  for (const char* die :
       {"import heapsum.Any; class Die { static int roll() { return Any.anyInt(); } }",
        "import gov.nasa.jpf.vm.*;\nclass Die { static int roll() { return Verify.random(6); } }",
        "class Die { static int roll() { return org.cprover.CProver.nondetInt(); } }"}) {
    folder_.write("Die.java", die);
    expect_failures("", {2});
  }
}

}  // namespace
}  // namespace heapsum::testing::other_drivers_test
