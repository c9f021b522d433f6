class Outward {
  private static int doubled(int n) { return 2 * n; }
  static String name(int n) { return new Thread("t" + doubled(n)).getName(); }
  static Long boxed() { return 1L; }
  static boolean isShared() { return boxed() == boxed(); }
  static void fail() { throw new IllegalStateException("a"); }
  static int message() { try { fail(); return 0; } catch (RuntimeException e) { return e.getMessage().length(); } }
  static int isLong(int[] a) { return a.length / 10; }
  static int dozen() { return isLong(new int[12]); }
}

final class Gate {
  private Gate next = this;
  boolean isSet() { return next != null; }
  boolean meanwhile() { next = null; try { return isSet(); } finally { next = this; } }
}
