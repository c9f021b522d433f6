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

  public static Object makeSymbolicRef(String name, Object example) {
    return Any.next("gov.nasa.jpf.symbc.Debug.makeSymbolicRef", null);
  }

  public static void printPC(String title) {}

  public static void printHeapPC(String title) {}

  public static void printSymbolicRef(Object root, String title) {}

  public static String getSolvedPC() {
    return "";
  }

  public static String getPC_prefix_notation() {
    return "";
  }

  public static String getSymbolicBooleanValue(boolean value) {
    return "";
  }

  public static String getSymbolicByteValue(byte value) {
    return "";
  }

  public static String getSymbolicCharValue(char value) {
    return "";
  }

  public static String getSymbolicShortValue(short value) {
    return "";
  }

  public static String getSymbolicIntegerValue(int value) {
    return "";
  }

  public static String getSymbolicLongValue(long value) {
    return "";
  }

  public static String getSymbolicRealValue(double value) {
    return "";
  }

  public static String getSymbolicStringValue(String value) {
    return "";
  }

  public static void assume(boolean condition) {
    Any.assume(condition);
  }
}
