// tide violation 6; loan violation 7; field violation 8; degrees violation 9; levels safe; shown safe; bits safe; positive safe
/** Math computes its results for known numbers, and a defect is searched for with the real functions. */
class RealFunctions {
  float phase;

  static void tide(double hour) { assert !(Math.cos(hour) < -0.8); }
  static void loan(double base, double n) { if (base > 1.25 && base < 6 && n > 2.5 && n < 7) assert Math.pow(base, n) < 20; }
  void field() { assert !(Math.tan(phase) > 3); }
  static void degrees(int n) { assert Math.sin(n) < 0.95; }
  static void levels() { assert (int) (log(500) / log(2)) == 8; }
  static void shown() { assert ("x" + Math.pow(1.05, 10)).startsWith("x1.62889"); }
  static void bits(int n) { if (n >= 0 && n < 10) assert Math.pow(2, n) == 1 << n && Math.pow(n, 3) == n * n * n; }
  static void positive(double x) { assert !(Math.exp(x) < 0); }

  private static double log(int n) { return Math.log(n); }
}
