// SPDX-License-Identifier: Apache-2.0
// scan takes a class's own checker as a law, and gives a hint for a method that may be an ordinary query.
#include <string>

#include "../../cli/reading/folder.hpp"
#include "java/java_tests.hpp"

namespace heapsum::testing::checker_law_test {
namespace {

class CheckerLaw : public ::testing::Test {
 protected:
  void SetUp() override { HS_NEEDS_JUNIT(); }

  ToolRun scan(const std::string& flags) const {
    return folder_.run("heapsum scan S.java --search concrete -j 1 --max-work 3000000 " + flags);
  }

  InputFolder folder_;
};

TEST_F(CheckerLaw, CallsThatBreakACheckerOfAnyKindAreShownAndTheirTestsPassAfterTheFix) {
  folder_.write("S.java", R"(public class S { static final boolean WRONG = true;
  @interface CheckRep {}
  public static class Named {
    private int n;
    public void up() { n += WRONG && n == 2 ? 1 : 2; }
    public boolean repOK() { return n % 2 == 0; }
  }
  public static class Hidden {
    private int n;
    public void up() { n += WRONG && n == 2 ? 1 : 2; }
    private void checkRep() { assert n % 2 == 0; }
  }
  public static class Marked {
    private int n;
    public void up() { n += WRONG && n == 2 ? 1 : 2; }
    @CheckRep private boolean isEven() { return n % 2 == 0; }
  }
  public static class Wary {
    private int n;
    public void up() { n += WRONG && n == 2 ? 1 : 2; checkRep(); }
    private void checkRep() { if (n % 2 != 0) throw new IllegalStateException(); }
  }
})");
  const ToolRun run = scan("-o out");
  EXPECT_TRUE(ends(run, 0, "4 broken laws\n"));
  for (const char* lines :
       {"broken law: Named.repOK fails after these calls\n",
        "    named.up();\n    named.up();\n    assert named.repOK();\n",
        "    hidden.checkRep();\n  values  checkRep() throws AssertionError at line 11\n",
        "  values  isEven() returns false\n"})
    EXPECT_TRUE(says(run, lines)) << run.out;
  EXPECT_FALSE(says(run, "no bug found")) << run.out;
  const std::string junit =
      "export CLASSPATH=classes:/usr/share/java/junit4.jar; javac -d classes S.java out/*.java && "
      "java -ea org.junit.runner.JUnitCore $(basename -s .java out/*.java)";
  EXPECT_TRUE(ends(folder_.run(junit), 1, "run: 4,  Failures: 4"));
  ASSERT_EQ(folder_.run("sed -i 's/WRONG = true/WRONG = false/' S.java").exit_code, 0);
  EXPECT_TRUE(ends(folder_.run(junit), 0, "OK (4 tests)"));
}

TEST_F(CheckerLaw, AQueryGetsOnlyAHintAndNoFieldAssignmentRefusalOrForeignNodeBreaksTheLaw) {
  folder_.write("S.java", R"(public class S {
  public static class Form {
    private int age = -1;
    public void setAge(int a) { age = a; }
    public boolean isValid() { return age >= 0; }
  }
  public static class Bare {
    public int n;
    public boolean repOK() { return n >= 0; }
  }
  public static class Guarded {
    private int n;
    public void set(int to) { if (to < 0) throw new IllegalArgumentException(); n = to; }
    public boolean repOK() { return n >= 0; }
    public boolean valid() { return n > 0; }
  }
  public static class Span {
    private final int n;
    public Span(int length) { n = length; checkRep(); }
    private void checkRep() { if (n < 0) throw new IllegalArgumentException(); }
  }
  public static class Ring {
    public static final class Node { private Node prev = this, next = this; private Node() {} }
    private final Node head = new Node();
    private int size;
    public Node add() { Node n = new Node(); n.next = head; n.prev = head.prev; n.prev.next = head.prev = n; size++; return n; }
    public void remove(Node n) { n.prev.next = n.next; n.next.prev = n.prev; size--; }
    public boolean repOK() { int left = size; for (Node n = head.next; n != head; n = n.next) left--; return left == 0; }
  }
})");
  const ToolRun run = scan("--fail-on bug,law");
  EXPECT_TRUE(ends(run, 0, "no bug found"));
  EXPECT_TRUE(says(run, "Laws tested: 4 of 4")) << run.out;
  EXPECT_TRUE(says(run, "Form.isValid should always hold, run: heapsum check S.java --keeps\n"))
      << run.out;
  EXPECT_FALSE(says(run, "Guarded.valid")) << run.out;
}

}  // namespace
}  // namespace heapsum::testing::checker_law_test
