// last violation 25; known violation 26; flagged violation 27; counted violation 28; notEmpty inconclusive; notZero inconclusive; third inconclusive; nested inconclusive
import java.util.*;

/** A statement of an initializer that is unsupported makes unknown what it may change, and nothing else. */
class StaticBlocks {
  private static final int[] BEFORE = {1, 2};
  private static boolean hasSql;
  static {
    try { Class.forName("java.sql.Date"); hasSql = true; } catch (Throwable e) { hasSql = false; }
  }
  private static final List<String> FILLED = new ArrayList<>();
  static { FILLED.add(new java.io.File("a").getName()); }
  private static int cores;
  static { count(); }
  private static final int[] LOCAL;
  static {
    int[] made = new int[1];
    for (int i = 0; i < 2; i++) made[0] += Thread.activeCount();
    LOCAL = made;
  }
  private static final int AFTER = Integer.parseInt("7") + (BEFORE.length > 1 ? 2 : 3);

  private static void count() { cores = Runtime.getRuntime().availableProcessors(); }

  static int last(int[] a) { return a == null ? 0 : a[a.length - 1]; }
  static void known(int x) { assert x != AFTER + BEFORE[1]; }
  static int flagged(int x) { return hasSql ? 1 / x : 0; }
  static int counted(int x) { return cores != 0 ? 1 / x : 0; }
  static void notEmpty() { assert !FILLED.isEmpty(); }
  static void notZero() { assert LOCAL[0] != 0; }
  static int third(int x) { return x / 3; }
  static int nested(int x) { return Failing.VALUE; }

  /** On a JVM this initializer throws, so nothing that uses the class is safe. */
  private static class Failing {
    static { System.loadLibrary("absent"); }
    static int VALUE = 1;
  }
}
