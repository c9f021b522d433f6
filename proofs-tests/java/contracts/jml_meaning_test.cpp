// SPDX-License-Identifier: Apache-2.0
// Clauses do not change the program, and an invariant binds every write to what it reads.
#include "verdicts.hpp"

namespace heapsum::testing::jml_meaning_test {
namespace {

TEST(JmlMeaning, TheInvariantOfAWrittenOrAllocatedObjectIsAssertedOrOpen) {
  HS_NEEDS_JDK();
  expect_named_verdicts(checked_within_bounds(R"(class T {
  private int n = 1; //@ private invariant isFine();
  private static /*@ nullable @*/ T last;
  private /*@ pure helper @*/ boolean isFine() { return n > 0; }
  T() {}
  private static class Part { int m; /*@ invariant m > 0; @*/ private Part(int a) { m = a; } }
  private /*@ helper @*/ void put(int a) { n = a; }
  void reset() { put(1); }
  static void resetLast() { if (last != null) last.reset(); }
  static T two() { T t = new T(); t.n = 2; return t; }
  static T anyWrong(int a) { T t = new T(); t.put(a); return t; }
  static void hiddenWrong(int a) { new Part(a); }
  static void keptOpen() { T t = new T(); t.n = 0; last = t; }
  static void helperOpen() { if (last != null) last.put(0); }
  static void movedOpen(T t) { t = new T(); t.n = 0; last = t; }
  static void castOpen() { Object o = new T(); ((T) o).n = 0; }
})"),
                        10);
}

TEST(JmlMeaning, AWriteToWhatAnotherObjectsInvariantReadsIsOpen) {
  HS_NEEDS_JDK();
  expect_named_verdicts(checked_within_bounds(R"(class T {
  static class Floor {
    private /*@ nullable @*/ Floor above;
    private int level; //@ private invariant above == null || above.level > level;
    void stack(Floor f) { if (f.level > level) above = f; }
    void sinkOpen() { above = null; level = 0; }
  }
  static class Quota {
    private static int most;
    private int used = most; //@ private invariant used <= most;
    static void cutOpen() { most = 0; }
  }
  static class View {
    private final int[] cells;
    private int first; //@ private invariant cells.length > 0 && cells[0] == first;
    //@ requires a.length > 0;
    View(int[] a) { cells = a; first = a[0]; }
    void setOpen(int v) { cells[0] = first = v; }
  }
  static class Owner {
    private final long[] cells = {1}; //@ private invariant cells[0] > 0;
    private /*@ nullable @*/ Owner peer;
    void set() { cells[0] = 2; }
    void pokeOpen() { if (peer != null && peer.cells != cells) peer.cells[0] = 0; }
    static int local() { int[] a = {0}; return a[0]; }
  }
})"),
                        10);
}

TEST(JmlMeaning, AnInheritedMethodIsCheckedOnEachSubclass) {
  HS_NEEDS_JDK();
  const auto found = checked_within_bounds(R"(class T {
  /*@ requires true; @*/ int parts() { return 1; }
  int share() { return 6 / parts(); }
  static class Empty extends T { int parts() { return 0; } }
})");
  EXPECT_EQ(found["verdict"], "violation");
}

TEST(JmlMeaning, GhostCodeDoesNotChangeTheProgram) {
  HS_NEEDS_JDK();
  expect_named_verdicts(checked_within_bounds(R"(class T {
  int n;
  static int zero;
  int setOpen() { /*@ set n = 1; @*/ return 1 / n; }
  static int aliasOpen() { int[] a = {0}; /*@ ghost int[] g = a; set g[0] = 1; @*/ return 1 / a[0]; }
  static void own() { /*@ ghost int[] h = new int[1]; set h[0] = 1; assert h[0] == 1; @*/ }
  int localWrong() { /*@ ghost int n = 1; @*/ return 1 / n; }
  void scoped() { n = 2; { /*@ ghost int n = 0; set n++; assert n == 1; @*/ } /*@ assert n == 2; @*/ }
  static int pick(long a) { return 0; }
  static class Inner {
    //@ ghost int zero = 1;
    //@ model static int pick(int a) { return 1; }
    //@ requires zero == 1;
    int fieldWrong() { return 1 / zero; }
    //@ assignable zero; ensures this.zero == pick(0);
    void framed() { /*@ set zero = 1; @*/ }
    static int methodWrong() { return 1 / pick(0); }
  }
})"),
                        9);
}

TEST(JmlMeaning, NoHandlerSeesTheExceptionOfAClause) {
  HS_NEEDS_JDK();
  expect_named_verdicts(checked_within_bounds(R"(class T {
  static void assertWrong(int[] a) { try { /*@ assert a[0] == a[0]; @*/ } catch (RuntimeException e) {} }
  static void ghostWrong(int[] a) throws Exception { /*@ ghost int g = a[0]; @*/ }
  //@ requires a[0] == a[0];
  private static void callee(int[] a) {}
  static void callWrong(int[] a) { try { callee(a); } catch (RuntimeException e) {} }
  static void defined(int[] a) { /*@ assume a.length > 0; assert a[0] == a[0]; @*/ }
})"),
                        4);
}

TEST(JmlMeaning, ACallByContractAssumesOnlyWhatWasProvedForItsState) {
  HS_NEEDS_JDK();
  const auto found = checked_java(R"(class T {
  static class Early {
    private final /*@ nullable @*/ int[] a;
    Early() { sizeWrong(); a = new int[1]; }
    /*@ pure @*/ int sizeWrong() { return a.length; }
  }
  static class Base { /*@ assignable this.*; @*/ void wipe() {} }
  static class Heir extends Base { int n; void wipe() { n = 0; } }
  static int heirWrong(Heir h) { h.n = 1; ((Base) h).wipe(); return 1 / h.n; }
})",
                                  {"--modular"});
  expect_named_verdicts(found, 4);
  EXPECT_NE(checked_java(R"(class T {
  private static final int SIZE = size();
  private static final int[] ALL = new int[1];
  static /*@ pure @*/ int size() { return ALL.length; }
})",
                         {"--modular"})["verdict"],
            "safe");
}

}  // namespace
}  // namespace heapsum::testing::jml_meaning_test
