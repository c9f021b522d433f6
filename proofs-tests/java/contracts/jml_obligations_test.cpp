// SPDX-License-Identifier: Apache-2.0
// Whatever is assumed somewhere is asserted somewhere, or the verdict says that it was not.
#include <string>

#include "verdicts.hpp"

namespace heapsum::testing::jml_obligations_test {
namespace {

TEST(JmlObligations, ConstructorsStaticAndPrivateMethodsHaveThem) {
  HS_NEEDS_JDK();
  expect_named_verdicts(checked_within_bounds(R"(class T {
  static class ImplicitWrong { int width; /*@ invariant width > 1; @*/ }
  record RecordWrong(int width) { /*@ invariant width > 1; @*/ }
  record Compact(int width) { /*@ invariant width > 1; requires width > 5; @*/ Compact {} }
  static class Counter {
    static int left = 3; //@ static invariant left > 0;
    static void takeWrong() { left--; }
    static int share() { return 6 / left; }
  }
  static class Clock {
    int now; //@ constraint now >= \old(now); initially now == 0;
    void backWrong() { now = 0; }
    //@ requires helper > 0;
    void stay(int helper) {}
  }
  static class Outer {
    int width = 2; //@ invariant width > 1;
    class Inner { void shrinkWrong() { width = 0; } }
  }
  //@ ensures \result != 0;
  private static int hiddenWrong(int n) { return n; }
  private static class Hidden { /*@ ensures \result; @*/ boolean yesWrong() { return false; } }
})"),
                        12);
}

TEST(JmlObligations, AreInheritedByResolvedSignature) {
  HS_NEEDS_JDK();
  const auto found = checked_within_bounds(R"(class T {
  interface Rank<A> { /*@ ensures \result > 0; @*/ int ofWrong(A a, java.lang.String s); }
  interface Ranks<B> extends Rank<B[]> {}
  interface Other { int ofWrong(Long[] a, String s); }
  static class Zero implements Ranks<Long>, Other { public int ofWrong(Long[] a, String t) { return 0; } }
  static class Base {
    int n = 1;
    /*@ pure @*/ int peek() { return n; }
    public void clear() { n = 0; }
  }
  static class Heir extends Base {
    //@ invariant n > 0;
    int peek() { n = 1; return n; }
  }
})");
  std::string violations;
  for (const nlohmann::json& m : found["methods"])
    if (m["verdict"] == "violation") violations += m["entry"].get<std::string>() + " ";
  for (const char* method : {"Heir.peek", "Heir.clear", "Zero.ofWrong"})
    EXPECT_NE(violations.find(method), std::string::npos) << violations;
  EXPECT_EQ(violations.find("Base."), std::string::npos) << violations;
}

TEST(JmlObligations, AreInheritedFromAnotherFile) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  folder.write("Shape.java", "interface Shape {\n//@ ensures \\result >= 3;\nint corners(); }");
  const ToolRun run =
      heapsum({"check",
               folder.write("Line.java",
                            "class Line implements Shape { public int corners() { return 2; } }")});
  EXPECT_EQ(run.exit_code, 10);
  EXPECT_TRUE(says(run, "Shape.java:2: error: postcondition failure")) << run.out << run.err;
}

TEST(JmlObligations, OfCodeWithoutANameAreSaidNotToBeChecked) {
  HS_NEEDS_JDK();
  const auto found = checked_within_bounds(R"(class T {
  interface Source { /*@ ensures \result > 0; @*/ int next(); }
  private int width = 2; //@ invariant width > 1;
  /*@ nullable @*/ T peer;
  static Source lambda() { return () -> 0; }
  static Source anonymous() { return new Source() { public int next() { return 0; } }; }
  private void clear() { width = 0; }
  Runnable later() { return this::clear; }
  void other() { if (peer != null && peer != this) peer.width = 0; }
})");
  // later().run() breaks the invariant.
  EXPECT_EQ(found["verdict"], "violation");
  for (const nlohmann::json& m : found["methods"])
    EXPECT_EQ(m["verdict"] == "violation", m["entry"] == "T.clear") << m.dump(1);
  for (const char* reason :
       {":5: not checked: that this lambda meets the contract of T$Source.next",
        ":6: not checked: that this method meets the contract of T$Source.next",
        ":8: not checked: the invariant of T after this lambda writes",
        "not checked: the invariant of another object after the write to peer.width"})
    EXPECT_NE(found["methods"].dump().find(reason), std::string::npos)
        << reason << found["methods"].dump(1);
}

TEST(JmlObligations, ARunByContractNamesTheContractsThatItHasNotProved) {
  HS_NEEDS_JDK();
  const std::string source = R"(class T {
  //@ assignable \nothing; ensures \result > 0;
  private static int one() { return 1; }
  static int use() { return 1 / one(); }
})";
  const std::string trusted = "T.one meets its contract";
  EXPECT_NE(checked_java(source, {"--modular", "--entry", "use"}).dump().find(trusted),
            std::string::npos);
  const std::string whole = checked_java(source, {"--modular"}).dump();
  EXPECT_EQ(whole.find(trusted), std::string::npos);
  EXPECT_NE(whole.find("jml-termination"), std::string::npos);
}

}  // namespace
}  // namespace heapsum::testing::jml_obligations_test
