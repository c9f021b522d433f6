package org.sosy_lab.sv_benchmarks;

import heapsum.Any;

/** Stands in for the class of that name where the class path has none. */
public final class Verifier {
  private Verifier() {}

  public static boolean nondetBoolean() {
    return Any.next("org.sosy_lab.sv_benchmarks.Verifier.nondetBoolean", false);
  }

  public static byte nondetByte() {
    return Any.next("org.sosy_lab.sv_benchmarks.Verifier.nondetByte", (byte) 0);
  }

  public static char nondetChar() {
    return Any.next("org.sosy_lab.sv_benchmarks.Verifier.nondetChar", '\0');
  }

  public static short nondetShort() {
    return Any.next("org.sosy_lab.sv_benchmarks.Verifier.nondetShort", (short) 0);
  }

  public static int nondetInt() {
    return Any.next("org.sosy_lab.sv_benchmarks.Verifier.nondetInt", 0);
  }

  public static long nondetLong() {
    return Any.next("org.sosy_lab.sv_benchmarks.Verifier.nondetLong", 0L);
  }

  public static float nondetFloat() {
    return Any.next("org.sosy_lab.sv_benchmarks.Verifier.nondetFloat", 0f);
  }

  public static double nondetDouble() {
    return Any.next("org.sosy_lab.sv_benchmarks.Verifier.nondetDouble", 0d);
  }

  public static String nondetString() {
    return Any.next("org.sosy_lab.sv_benchmarks.Verifier.nondetString", null);
  }

  public static void assume(boolean condition) {
    Any.assume(condition);
  }
}
