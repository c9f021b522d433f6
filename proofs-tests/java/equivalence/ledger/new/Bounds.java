// The comments have the expected verdicts, model-labelled.
class Bounds {
  // Bounds.month: inconclusive
  static int month(String s) { return s.equals("september") ? 8 : 0; }
  // Bounds.limit: inconclusive
  static int limit(int[] a) { if (a.length > 200) return -1; return 0; }
  // Bounds.late: inconclusive
  static int late(int n) { int s = 0; if (n > 500) for (int i = 0; i < n; i++) s += 2; return s; }
  // Bounds.moved: inconclusive
  static int moved(int[] a) { return second(a); }
  private static int second(int[] a) { return a.length > 50 ? 6 : 0; }
  // Bounds.guarded: equivalent
  static int guarded(int[] a) { if (a.length > 100) return -1; return a.length << 1; }
  // Bounds.hangs: inconclusive
  static int hangs(int n) { while (n == 7) n |= 1; return n; }
  // Bounds.hung: inconclusive
  static int hung(int n) { return n; }
  // Bounds.counted: equivalent
  static int counted(int n) { int i = 0; while (i < (n & 15)) i++; return i; }
  // Bounds.miscounted: different
  static int miscounted(int n) { return n & 7; }
}
