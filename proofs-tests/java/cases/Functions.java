// sine violation 6; bounded safe; logarithm safe; perDigit violation 9; constant safe; outside violation 11; neverNull violation 12
import org.sosy_lab.sv_benchmarks.Verifier;

/** Math's functions, which are native in Java 17, and the other sources of symbolic values. */
class Functions {
  static void sine(double angle) { assert Math.sin(angle) > 0.25; }
  static void bounded(double angle) { assert !(Math.cos(angle) > 1); }
  static void logarithm(double x) { assert !(x > 1) || Math.log(x) > 0; }
  static int perDigit(int n) { return n <= 0 ? 0 : 9 / (int) Math.log10(n); }
  static void constant() { assert Math.abs(Math.sin(1.0) - 0.84147098) < 1e-8 && Math.log10(1000) == 3; }
  static void outside(double x) { assert x != x || Math.asin(x) <= 2; }
  static void neverNull() { assert Verifier.nondetString().length() != 2; }
}
