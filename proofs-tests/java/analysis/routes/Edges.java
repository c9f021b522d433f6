// SPDX-License-Identifier: Apache-2.0
import java.util.*;
import java.util.function.*;
import java.util.stream.*;

/** The program of unit/analysis_test.cpp. */
public class Edges {
  static class Base { void on() {} }
  static class Heir extends Base { void on() {} }
  static class Late { static int value = "a".length(); }
  static class Key {
    public int hashCode() { return 0; }
    public String toString() { return ""; }
  }
  abstract static class Tool { void reset(Edges e) { e.count = 0; } }
  private class Tick implements Runnable { public void run() { count++; } }

  public static final IntUnaryOperator TWICE = n -> 2 * n;
  private final Runnable job = new Tick();
  private int count;
  private Object last;

  private void bump(int n) { count += n; }
  private native void outside();
  private static boolean grows(List<String> all) { return new ArrayList<>(all).add(""); }

  void virtual(Base b) { b.on(); }
  void allocating() { virtual(new Heir()); }
  void referring(List<Integer> all) { all.forEach(this::bump); }
  int lateValue() { return Late.value; }
  void storedJob() { job.run(); }
  void anyJob(Runnable r) { r.run(); }
  void hashing(Set<Object> all) { all.add(last = new Key()); }
  void listing(List<Object> all, Key k) { all.add(k); }
  String printingAny(Object o) { return String.valueOf(o); }
  String printingText(String s, int n) { return String.format("%s %d", s, n); }
  Object classOf(Object o) { return o.getClass(); }
  void leaving() { outside(); }
  Object reflecting() { return Edges.class.getDeclaredFields(); }

  void assertsSize(List<String> all) { assert all.size() >= 0; }
  void assertsOnCopy(List<String> all) { assert grows(all); }
  void assertsAdd(List<String> all) { assert all.add(""); }
  void assertsNext(Iterator<String> all) { assert all.next() != null; }

  Comparator<String> wrapped() { return Comparator.<String>comparingInt(s -> s.length()).reversed(); }
  void filling(List<IntSupplier> all) { all.add(() -> 1); }
  Set<String> collected(Stream<String> all) { return all.collect(Collectors.toCollection(() -> new TreeSet<>((a, b) -> 0))); }
  List<Integer> spent(Stream<String> all) { return all.map(s -> s.length()).collect(Collectors.toList()); }
}
