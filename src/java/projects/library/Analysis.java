package jbse.meta;

import heapsum.Any;

/** Stands in for the class of that name where the class path has none. */
public final class Analysis {
  private Analysis() {}

  public static void assume(boolean condition) {
    Any.assume(condition);
  }

  public static void ignore() {
    Any.assume(false);
  }

  public static void ass3rt(boolean condition) {
    if (!condition) fail();
  }

  public static void fail() {
    throw new AssertionError();
  }
}
