package gov.nasa.jpf.symbc;

import heapsum.Any;

/** Stands in for the class of that name where the class path has none. */
public final class Debug {
  private Debug() {}

  public static boolean makeSymbolicBoolean(String name) {
    return Any.next("gov.nasa.jpf.symbc.Debug.makeSymbolicBoolean", false);
  }

  public static byte makeSymbolicByte(String name) {
    return Any.next("gov.nasa.jpf.symbc.Debug.makeSymbolicByte", (byte) 0);
  }

  public static char makeSymbolicChar(String name) {
    return Any.next("gov.nasa.jpf.symbc.Debug.makeSymbolicChar", '\0');
  }

  public static short makeSymbolicShort(String name) {
    return Any.next("gov.nasa.jpf.symbc.Debug.makeSymbolicShort", (short) 0);
  }

  public static int makeSymbolicInteger(String name) {
    return Any.next("gov.nasa.jpf.symbc.Debug.makeSymbolicInteger", 0);
  }

  public static long makeSymbolicLong(String name) {
    return Any.next("gov.nasa.jpf.symbc.Debug.makeSymbolicLong", 0L);
  }

  public static double makeSymbolicReal(String name) {
    return Any.next("gov.nasa.jpf.symbc.Debug.makeSymbolicReal", 0d);
  }

  public static double makeSymbolicDouble(String name) {
    return Any.next("gov.nasa.jpf.symbc.Debug.makeSymbolicDouble", 0d);
  }

  public static String makeSymbolicString(String name) {
    return Any.next("gov.nasa.jpf.symbc.Debug.makeSymbolicString", null);
  }

  public static void assume(boolean condition) {
    Any.assume(condition);
  }
}
