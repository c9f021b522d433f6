package org.cprover;

import heapsum.Any;

/** Stands in for the class of that name where the class path has none. */
public final class CProver {
  private CProver() {}

  public static boolean nondetBoolean() {
    return Any.next("org.cprover.CProver.nondetBoolean", false);
  }

  public static byte nondetByte() {
    return Any.next("org.cprover.CProver.nondetByte", (byte) 0);
  }

  public static char nondetChar() {
    return Any.next("org.cprover.CProver.nondetChar", '\0');
  }

  public static short nondetShort() {
    return Any.next("org.cprover.CProver.nondetShort", (short) 0);
  }

  public static int nondetInt() {
    return Any.next("org.cprover.CProver.nondetInt", 0);
  }

  public static long nondetLong() {
    return Any.next("org.cprover.CProver.nondetLong", 0L);
  }

  public static float nondetFloat() {
    return Any.next("org.cprover.CProver.nondetFloat", 0f);
  }

  public static double nondetDouble() {
    return Any.next("org.cprover.CProver.nondetDouble", 0d);
  }

  public static void assume(boolean condition) {
    Any.assume(condition);
  }
}
