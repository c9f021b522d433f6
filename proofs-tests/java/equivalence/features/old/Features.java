import java.util.*;
import java.util.function.IntSupplier;

class Counter {
  private static int count = 0;
  static void bump() { count++; }
  static void reset() { count = 0; }
}

class Shared {
  static class Cell { int value; }
  private static final Cell CELL = new Cell();
  static void set(int v) { CELL.value = v; }
  static void wipe() { CELL.value = 0; }
}

class Limits {
  static int most = 5;
}

class Lazy {
  static int twice(int x) { return x + x + 0 * Limits.most; }
  static void lower() { Limits.most = 0; }
}

class Seed {
  static int start = 1;
}

class Shape {
  int sides() { return 0; }
  int corners() { return sides(); }
}

class Square extends Shape {
  int sides() { return 4; }
}

class Base {
  int rank() { return 1; }
}

class Derived extends Base {
  /* rank() is inherited */
}

class Copy extends Base {
  int rank() { return 1; }
}

class Caller {
  int outer(int x) { return inner(x) + 1; }
  private int inner(int x) { return x; }
  int choose(int x) { switch (x) { case 1: return 10; case 2: return 20; case 900: return 5; default: return 0; } }
  long guarded(int[] a) { try { return a.length + 3000000000L; } catch (NullPointerException e) { return -1; } }
  int deref(Caller c) { return c.choose(0); }
  void fail(int x) { if (x < 0) throw new IllegalArgumentException(); }
}

class Holder {
  final Object held;
  Holder(boolean b) { held = new Object(); }
  boolean has() { return held != null; }
}

class Texts {
  static void greet() { System.out.println("hello"); }
  static String pick(String a, String b) { return a; }
  static Integer boxed(int x) { return x + 1; }
  static void mark(StringBuilder b) { b.append('x'); }
  static double zero(double x) { return x * 0; }
  static void tick(java.util.concurrent.atomic.AtomicInteger n) { n.incrementAndGet(); }
  static Map<String, Integer> ordered() { Map<String, Integer> m = new LinkedHashMap<>(); m.put("a", 1); m.put("b", 1); return m; }
}

enum Colour { RED, GREEN }

class Light {
  Colour colour;
  void next() { colour = colour == Colour.RED ? Colour.GREEN : Colour.RED; }
}

class Fault extends RuntimeException {
  final int code;
  Fault(int code) { this.code = code; }
  static void raise() { throw new Fault(1); }
}

class Named {
  public boolean equals(Object other) { return other instanceof Named; }
  static Object made() { return new Object() { public String toString() { return "a"; } }; }
}

class Unclear {
  static int newHash(Object[] two) { two[0] = new Unclear(); two[1] = new Unclear(); return two[0].hashCode(); }
  static Object local() { ThreadLocal<Integer> t = new ThreadLocal<>(); t.set(1); return t; }
  static double sine(double x) { return x > 1 && x < 2 ? Math.sin(x) : 0; }
  static IntSupplier supplier() { return () -> 1; }
  static void tell(Runnable r) { r.run(); r.run(); }
  static void start(Thread t) { t.start(); }
  static int hash(int[] a, int[] b) { return a == null || b == null ? 0 : a.hashCode(); }
  static int wide(int x) { return x; }
}

class Marked {}

class Tally {
  private int up, down;
  void add(int x) { up += x; }
  void take(int x) { down += x; }
  int total() { return up - down; }
}

class Latest {
  private int now;
  void put(int x) { now = x; }
  int get() { return now; }
}
