class Bounds {
  static int month(String s) { return s.equals("september") ? 9 : 0; }
  static int limit(int[] a) { if (a.length > 100) return -1; return 0; }
  static int late(int n) { int s = 0; if (n > 500) for (int i = 0; i < n; i++) s += 1; return s; }
  static int moved(int[] a) { return first(a); }
  private static int first(int[] a) { return a.length > 50 ? 5 : 0; }
  static int guarded(int[] a) { if (a.length > 100) return -1; return a.length * 2; }
  static int hangs(int n) { return n; }
  static int hung(int n) { return n == 7 ? hung(n) : n; }
  static int counted(int n) { return n & 15; }
  static int miscounted(int n) { int i = 0; while (i < (n & 15)) i++; return i; }
}
