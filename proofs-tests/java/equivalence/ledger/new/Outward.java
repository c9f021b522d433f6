// The comments have the expected verdicts, model-labelled.
class Outward {
  private static int doubled(int n) { return n + n; }
  // Outward.name: equivalent
  static String name(int n) { return new Thread("t" + doubled(n)).getName(); }
  // Outward.boxed: equivalent
  static Long boxed() { return new Long(1); }
  // Outward.isShared: different
  static boolean isShared() { return boxed() == boxed(); }
  // Outward.fail: equivalent
  static void fail() { throw new IllegalStateException("ab"); }
  // Outward.message: different
  static int message() { try { fail(); return 0; } catch (RuntimeException e) { return e.getMessage().length(); } }
  // Outward.isLong: equivalent
  static int isLong(int[] a) { return a.length / 20; }
  // Outward.dozen: different
  static int dozen() { return isLong(new int[12]); }
}

final class Gate {
  private Gate next = this;
  // Gate.isSet: equivalent
  boolean isSet() { return next == next; }
  // Gate.meanwhile: different
  boolean meanwhile() { next = null; try { return isSet(); } finally { next = this; } }
}
