// scaled violation 10; angle violation 14; Late violation 26; next violation 33; word violation 38; zeroed violation 40; deep inconclusive; printed violation 48; wrapped violation 53
import java.util.*;

/** Code that callers reach without naming it, and classes that an input has without the entry naming them. */
class Reachable {
  interface Rate { int percent(); }
  static class Full implements Rate { public int percent() { return 100; } }
  private Rate rate = new Full();
  void discount(int p) { rate = () -> p; }
  int scaled() { return 100 / rate.percent(); }

  static class Shape {
    int corners() { return 1; }
    int angle() { return 360 / corners(); }
  }
  static class Circle extends Shape {
    @Override int corners() { return 0; }
  }

  static class Early {
    Early() { prepare(); }
    void prepare() {}
  }
  static class Late extends Early {
    private final int[] sides = new int[3];
    @Override void prepare() { sides[0] = 1; }
  }

  static Iterator<Integer> inverses() {
    return new Iterator<>() {
      private int n = -2;
      public boolean hasNext() { return true; }
      public Integer next() { return 1 / ++n; }
    };
  }

  static <T> T first(Optional<? extends T> a, T b) { return a != null && a.isPresent() ? a.get() : b; }
  static String word(Optional<?> o) { return (String) first(o, ""); }

  static void zeroed(Number[] a) { if (a != null && a.length == 1) Arrays.fill(a, 0); }

  private static long sum(int n, long a, long b, long c, long d, long e, long f) {
    return n == 0 ? a : 1 + sum(n - 1, b, c, d, e, f, a);
  }
  static long deep() { return sum(9000, 0, 0, 0, 0, 0, 0); }

  private static class Loud extends RuntimeException {
    @Override public String getMessage() { throw new IllegalStateException(); }
  }
  static void printed() { new Loud().printStackTrace(); }

  private static class Mute {
    @Override public String toString() { throw new IllegalStateException(); }
  }
  static void wrapped() { new AssertionError(new Mute()); }
}
