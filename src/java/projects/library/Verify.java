package gov.nasa.jpf.vm;

import heapsum.Any;

/** Stands in for the class of that name where the class path has none. A call of a native method is unsupported. */
public final class Verify {
  private Verify() {}

  public static boolean getBoolean() {
    return Any.next("gov.nasa.jpf.vm.Verify.getBoolean", false);
  }

  public static boolean getBoolean(boolean isFalseFirst) {
    return getBoolean();
  }

  public static boolean randomBool() {
    return Any.next("gov.nasa.jpf.vm.Verify.randomBool", false);
  }

  public static int getIntFromList(int... values) {
    return values[getInt(0, values.length - 1)];
  }

  public static long getLongFromList(long... values) {
    return values[getInt(0, values.length - 1)];
  }

  public static float getFloatFromList(float... values) {
    return values[getInt(0, values.length - 1)];
  }

  public static double getDoubleFromList(double... values) {
    return values[getInt(0, values.length - 1)];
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

  public static void assertTrue(boolean condition) {
    if (!condition) throw new AssertionError();
  }

  public static void assertTrue(String message, boolean condition) {
    assertTrue(condition);
  }

  // These depend on PathFinder's configuration, or keep a state from one path to the next.

  public static native int getInt(String key);

  public static native double getDouble(String key);

  public static native int getCounter(int id);

  public static native int incrementCounter(int id);

  public static native void setCounter(int id, int value);

  public static native void resetCounter(int id);

  public static native boolean isRunningInJPF();

  public static native void terminateSearch();

  // These steer the search or add to its output. They change nothing for one thread.

  public static void beginAtomic() {}

  public static void endAtomic() {}

  public static void breakTransition(String reason) {}

  public static void boring(boolean condition) {}

  public static void interesting(boolean condition) {}

  public static void addComment(String comment) {}

  public static void atLabel(String label) {}

  public static void atLabel(int label) {}

  public static void print(String text) {}

  public static void print(String text, int value) {}

  public static void print(String text, boolean value) {}

  public static void print(String... texts) {}

  public static void println() {}

  public static void println(String text) {}
}
