import java.util.function.LongSupplier;

public class Names {
  private int n;
  private int next() { return ++n; }
  int take() { return next(); }
  class Reader { int read() { return n; } }
  int peek() { return n; }
  static long square(long x) { return x * x; }
  static LongSupplier untouched(long x) { return () -> x - 1; }
  static LongSupplier kept(long x) { long y = 2 * x; return () -> y + 3; }
  static LongSupplier captured(long x) { long y = 2 * x; return () -> y + 4; }
  static LongSupplier edited(long x) { return () -> x + 5; }

  static class Inner { public int size; public Inner() {} public void run() {} }
  static class Base { public int size; }
  public static class Open extends Base {}
}
