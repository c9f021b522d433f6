package gov.nasa.jpf.vm;

import heapsum.Any;

/** Stands in for the class of that name where the class path has none. */
public final class Verify {
  private Verify() {}

  public static boolean getBoolean() {
    return Any.next("gov.nasa.jpf.vm.Verify.getBoolean", false);
  }

  public static int getInt(int least, int greatest) {
    return Any.next("gov.nasa.jpf.vm.Verify.getInt", 0);
  }

  public static int random(int greatest) {
    return Any.next("gov.nasa.jpf.vm.Verify.random", 0);
  }

  public static void ignoreIf(boolean condition) {
    Any.assume(!condition);
  }
}
