// The comments have the expected verdicts, model-labelled.
class Steps {
  int a, b;
  final int c;
  // Steps.Steps: different
  Steps() { c = 1; a = own(); }
  private int own() { return c; }
  // Steps.cached: equivalent
  Object cached() { int x = a, y = c; return "" + Integer.toString(x * x).matches("1+") + y; }
  // Steps.hoisted: different
  int hoisted(int n) { int sum = 0, x = a; while (n-- > 0) { sum += x; a = 1; } return sum; }
  // Steps.inlined: equivalent
  static boolean inlined(String s) { return s.trim().matches("a+"); }
  // Steps.turned: equivalent
  static Object turned(int n) { return 3 >= n ? new Thread() : null; }
  // Steps.extracted: equivalent
  long extracted(long sum) {
    for (int i = 0; i < a; i = i + 1)
      try { if (counts(i)) sum += new Thread().getId(); } catch (Error e) { sum--; }
    return sum;
  }
  private boolean counts(int i) { return i < b || i % 7 == 0; }
  // Steps.caller: equivalent
  long caller() { return extracted(1); }
  // Steps.strict: different
  static boolean strict(int x, int y) { return y >= x; }
  // Steps.unordered: different
  static boolean unordered(double x) { return !(x >= 1); }
  // Steps.early: different
  int early(int n) { int q = 6 / n; a = 1; return q; }
  // Steps.stale: different
  int stale(Steps o) { int x = a; o.a = 1; return x; }
  // Steps.lagging: different
  int lagging(int n) { int last = 0, now = 0; for (int i = 0; i < n; i++) { last = now; now = a++; } return last == 0 ? 0 : now; }
  // Steps.caught: different
  static int caught(int n) { try { return 6 / n; } catch (Error e) { return 0; } }
  // Steps.handled: different
  static int handled(int n) { int r = 0; try { n = 6 / n; r = 1; } catch (RuntimeException e) { n = 0; } return r; }
  // Steps.absent: different
  static int absent(Steps o) { return o.one(); }
  private int one() { return 1; }
  // Steps.chosen: different
  static int chosen(int n) { switch (n) { case 2: return 5; case 1: return 6; default: return 7; } }
  // Steps.above: different
  static int above(int n) { int r = chosen(n); return r; }
}
