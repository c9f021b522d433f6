class Steps {
  int a, b;
  final int c;
  Steps() { a = own(); c = 1; }
  private int own() { return c; }
  Object cached() { return "" + Integer.toString(a * a).matches("1+") + c; }
  int hoisted(int n) { int sum = 0; while (n-- > 0) { sum += a; a = 1; } return sum; }
  static boolean inlined(String s) { String t = s.trim(); return t.matches("a+"); }
  static Object turned(int n) { if (n > 3) return null; return new Thread(); }
  long extracted(long sum) {
    for (int i = 0; i < a; i++)
      try { if (i < b || i % 7 == 0) sum += new Thread().getId(); } catch (Error e) { sum--; }
    return sum;
  }
  long caller() { return extracted(1); }
  static boolean strict(int x, int y) { return x < y; }
  static boolean unordered(double x) { return x < 1; }
  int early(int n) { a = 1; return 6 / n; }
  int stale(Steps o) { o.a = 1; return a; }
  int lagging(int n) { int last = 0, now = 0; for (int i = 0; i < n; i++) { last = now; now = a++; } return last == 0 ? 0 : last; }
  static int caught(int n) { try { return 6 / n; } catch (RuntimeException e) { return 0; } }
  static int handled(int n) { int r = 0; try { r = 1; n = 6 / n; } catch (RuntimeException e) { n = 0; } return r; }
  static int absent(Steps o) { return 1; }
  static int chosen(int n) { switch (n) { case 1: return 5; case 2: return 6; default: return 7; } }
  static int above(int n) { return chosen(n); }
}
