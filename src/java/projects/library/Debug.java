package gov.nasa.jpf.symbc;

import heapsum.Any;

/** Stands in for the class of that name where the class path has none. A call of a native method is unsupported. */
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

  public static String makeSymbolicString(String name, int length) {
    char[] all = new char[length];
    for (int n = 0; n < length; n++) all[n] = makeSymbolicChar(name);
    return new String(all);
  }

  public static Object makeSymbolicNull(String name) {
    return null;
  }

  public static boolean addSymbolicBoolean(boolean value, String name) {
    return Any.next("gov.nasa.jpf.symbc.Debug.addSymbolicBoolean", false);
  }

  public static byte addSymbolicByte(byte value, String name) {
    return Any.next("gov.nasa.jpf.symbc.Debug.addSymbolicByte", (byte) 0);
  }

  public static char addSymbolicChar(char value, String name) {
    return Any.next("gov.nasa.jpf.symbc.Debug.addSymbolicChar", '\0');
  }

  public static int addSymbolicInt(int value, String name) {
    return Any.next("gov.nasa.jpf.symbc.Debug.addSymbolicInt", 0);
  }

  public static double addSymbolicDouble(double value, String name) {
    return Any.next("gov.nasa.jpf.symbc.Debug.addSymbolicDouble", 0d);
  }

  public static Object makeSymbolicRef(String name, Object example) {
    return Any.next("gov.nasa.jpf.symbc.Debug.makeSymbolicRef", null);
  }

  /** No state counts as seen, so no path is pruned. */
  public static boolean matchAbstractState(Object root) {
    return false;
  }

  public static native void makeFieldsSymbolic(String name, Object of);

  public static native boolean isSymbolicByte(byte value);

  public static native boolean isSymbolicChar(char value);

  public static native boolean isSymbolicShort(short value);

  public static native boolean isSymbolicInteger(int value);

  public static native boolean isSymbolicLong(long value);

  public static native boolean checkAccuracy(double value, double error);

  public static native int getLastObservedInputSize();

  public static native double getLastMeasuredMetricValue();

  public static void setLastObservedInputSize(Object size) {}

  public static void addCost(Object cost) {}

  public static void clearMeasurements() {}

  public static void printPC(String title) {}

  public static void printHeapPC(String title) {}

  public static void printSymbolicRef(Object root, String title) {}

  public static String getSolvedPC() {
    return "";
  }

  public static String getPC_prefix_notation() {
    return "";
  }

  public static String PC4Z3() {
    return "";
  }

  public static String getSymbolicRealValue4Z3(double value) {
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
