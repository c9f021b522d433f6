// Unchecked casts of boxes that the method makes itself.
// Each entry first calls `edge`, which cuts the bounded search, so that only a proof can give a pass.
public class Generic {
  static final class Node {
    int load;
    Node next;
  }

  interface Source<T> {
    T get(int key);
  }

  static final class Longs<T> implements Source<T> {
    @Override
    public T get(int key) {
      return as((long) key);
    }
  }

  Node head;
  Object kept;

  boolean valid() {
    return ok(head);
  }

  static boolean ok(Node n) {
    return n == null || (n.load >= 0 && ok(n.next));
  }

  static void edge(Node n) {
    if (n != null) edge(n.next);
  }

  @SuppressWarnings("unchecked")
  static <T> T as(Object o) {
    return (T) o;
  }

  // The new box is a Long, so the cast that javac adds fails.
  void faultyPromise(int key) {
    edge(head);
    if (head == null) return;
    Integer number = as((long) key);
    head.load = Math.max(number, 0);
  }

  void soundPromise(int key) {
    edge(head);
    if (head == null) return;
    Integer number = as(key);
    head.load = Math.max(number, 0);
  }

  // The same cast fails on a box that was stored first.
  void faultyStored(int key) {
    edge(head);
    if (head == null) return;
    kept = (long) key;
    Integer number = as(kept);
    head.load = Math.max(number, 0);
  }

  void soundStored(int key) {
    edge(head);
    if (head == null) return;
    kept = key;
    Integer number = as(kept);
    head.load = Math.max(number, 0);
  }

  static <T extends Comparable<T>> boolean less(T a, T b) {
    return a.compareTo(b) < 0;
  }

  // An Integer is compared with a Long.
  @SuppressWarnings({"unchecked", "rawtypes"})
  void faultyMixed(int key) {
    edge(head);
    if (head != null && less((Comparable) Integer.valueOf(key), (Comparable) Long.valueOf(key))) head.load = 1;
  }

  void soundMixed(int key) {
    edge(head);
    if (head != null && less(key, 0)) head.load = 1;
  }

  // The source promises an Integer, but makes a Long.
  void faultySource(Source<Integer> source, int key) {
    edge(head);
    if (head == null || source == null) return;
    Integer number = source.get(key);
    head.load = Math.max(number, 0);
  }

  void soundSource(Source<Long> source, int key) {
    edge(head);
    if (head == null || source == null) return;
    Long number = source.get(key);
    head.load = Math.max(number.intValue(), 0);
  }
}
