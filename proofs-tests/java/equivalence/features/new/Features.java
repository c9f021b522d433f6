import java.util.*;
import java.util.function.IntSupplier;

// The comment before a member or class is its right verdict, model-labelled.
class Counter {
  private static int count = 0;
  static void bump() { count++; }
  // different
  static void reset() { }
}

class Shared {
  static class Cell { int value; }
  private static final Cell CELL = new Cell();
  static void set(int v) { CELL.value = v; }
  // different
  static void wipe() { }
}

class Limits {
  static int most = 5;
}

class Lazy {
  // equivalent
  static int twice(int x) { return 2 * x; }
  // different
  static void lower() { }
}

class Seed {
  // different, and so is the initializer
  static int start = 2;
}

class Shape {
  int sides() { return 0; }
  // different, on a Square only
  int corners() { return 0; }
}

class Square extends Shape {
  int sides() { return 4; }
}

class Base {
  int rank() { return 1; }
}

class Derived extends Base {
  // different, since the override is new
  int rank() { return 2; }
}

class Copy extends Base {
  // equivalent
  /* rank() is inherited */
}

class Caller {
  // different, through its callee
  int outer(int x) { return inner(x) + 1; }
  private static int inner(int x) { return x == 77 ? 0 : x; }
  // equivalent
  int choose(int x) { return x == 900 ? 5 : x == 1 || x == 2 ? 10 * x : 0; }
  // equivalent
  long guarded(int[] a) { return a == null ? -1 : 3000000000L + a.length; }
  // equivalent, since the class of the exception is the same
  int deref(Caller c) { if (c == null) throw new NullPointerException("c"); return 0; }
  // different
  void fail(int x) { if (x < 0) throw new IllegalStateException(); }
}

class Holder {
  final Object held;
  // different
  Holder(boolean b) { held = b ? null : new Object(); }
  // different, on an object of the new constructor
  boolean has() { return true; }
}

class Texts {
  // different
  static void greet() { System.out.println("hallo"); }
  // different, though nothing reads the strings
  static String pick(String a, String b) { return b; }
  // equivalent
  static Integer boxed(int x) { return 1 + x; }
  // different
  static void mark(StringBuilder b) { b.append('y'); }
  // different
  static double zero(double x) { return 0.0; }
  // different
  static void tick(java.util.concurrent.atomic.AtomicInteger n) { n.decrementAndGet(); }
  // different
  static Map<String, Integer> ordered() { Map<String, Integer> m = new LinkedHashMap<>(); m.put("b", 1); m.put("a", 1); return m; }
}

enum Colour { RED, GREEN }

class Light {
  Colour colour;
  // equivalent
  void next() { if (colour != Colour.RED) colour = Colour.RED; else colour = Colour.GREEN; }
}

class Fault extends RuntimeException {
  final int code;
  Fault(int code) { this.code = code; }
  // different, in a field of the exception
  static void raise() { throw new Fault(2); }
}

class Named {
  // different
  /* equals(Object) is inherited */
  // different, in the method of the anonymous class
  static Object made() { return new Object() { public String toString() { return "b"; } }; }
}

class Unclear {
  // not equivalent, since it is the hash of another object
  static int newHash(Object[] two) { two[0] = new Unclear(); two[1] = new Unclear(); return two[1].hashCode(); }
  // not equivalent, in the state of a model
  static Object local() { ThreadLocal<Integer> t = new ThreadLocal<>(); t.set(2); return t; }
  // not equivalent, though the model of a sine knows only its range
  static double sine(double x) { return x > 1 && x < 2 ? Math.sin(-x) : 0; }
  // inconclusive, since the lambda outlives the call
  static IntSupplier supplier() { return () -> 2; }
  // inconclusive, since the calls of a stub are not compared
  static void tell(Runnable r) { r.run(); }
  // inconclusive, since threads are unsupported
  static void start(Thread t) { t.interrupt(); }
  // not equivalent, though the hashes of arrays are numbered in the order of the calls
  static int hash(int[] a, int[] b) { return a == null || b == null ? 0 : b.hashCode(); }
  // inconclusive, since its type changed
  static long wide(int x) { return x; }
}

// inconclusive, since its supertypes differ
class Marked implements Cloneable {}

// equivalent: its call sequences are compared
class Tally {
  private int net;
  void add(int x) { net += x; }
  void take(int x) { net -= x; }
  int total() { return net; }
}

// different, after three calls
class Latest {
  private int first; private boolean has;
  void put(int x) { if (!has) first = x; has = true; }
  int get() { return first; }
}
