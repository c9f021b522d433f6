// halvings safe; bits safe; power safe; find safe; sum safe; countDown safe; even safe; guarded safe; greatest safe; rests safe; findLate inconclusive; bitsFew inconclusive; lateThrow inconclusive; calls inconclusive; sumAll inconclusive; sumOn inconclusive; shifted violation 60; lateNull inconclusive; lateCatch inconclusive; swapped inconclusive; deepAfter inconclusive; overflowSeen inconclusive; upAndDown violation 87
/** Recursions that are safe at any depth that they reach, and their like that fail far below the bounds. */
class Descents {
  static int halvings(int n) { return n <= 1 ? 0 : 1 + halvings(n / 2); }
  static int bits(long n) { return n <= 0 ? 0 : bits(n >> 1) + 1; }
  static int power(int x, int e) { return e == 0 ? 1 : x + power(x, e / 2); }

  static int find(int[] a, int key) {
    int at = a == null || a.length > 900 ? -1 : within(a, key, 0, a.length);
    return at < 0 ? 0 : a[at];
  }
  private static int within(int[] a, int key, int from, int to) {
    if (from >= to) return -1;
    return a[from] == key ? from : within(a, key, from + 1, to);
  }

  static int sum(int[] a) { return a == null || a.length > 900 ? 0 : from(a, 0); }
  private static int from(int[] a, int i) { return i == a.length ? 0 : a[i] + from(a, i + 1); }

  static void countDown(int n) { if (n >= 0 && n < 1000) assert count(n) == n; }
  private static int count(int n) { return n == 0 ? 0 : 1 + count(n - 1); }

  static boolean even(int n) { return n <= 0 || n > 500 || odd(n - 1); }
  private static boolean odd(int n) { return n != 0 && even(n - 1); }

  static void guarded(int n) {
    try {
      if (n < 100) refuses(n, 0);
    } catch (IllegalStateException e) {
      return;
    }
  }
  private static void refuses(int n, int depth) {
    if (depth == 70) throw new IllegalStateException();
    if (n > 0) refuses(n - 1, depth + 1);
  }

  static int greatest(int n) { return n > 999 ? 0 : 100 / atLeastOne(n); }
  private static int atLeastOne(int n) { return n <= 1 ? 1 : Math.max(n, atLeastOne(n - 1)); }

  static class Node { Node next; int value; }
  static int rests(Node n) { return n == null ? 0 : after(n, 50).value; }
  private static Node after(Node n, int steps) { return steps == 0 || n.next == null ? n : after(n.next, steps - 1); }

  static int findLate(int[] a) { return a == null || a.length > 900 ? 0 : leaps(a, 0); }
  private static int leaps(int[] a, int i) { return i == a.length ? 0 : a[i] + leaps(a, i < 40 ? i + 1 : i + 2); }

  static void bitsFew(long n) { assert bits(n) < 60; }
  static void lateThrow(int n) { if (n < 100) refuses(n, 0); }

  static void calls(int n) {
    Node counter = new Node();
    if (n < 100) tick(counter, n);
    assert counter.value < 50;
  }
  private static void tick(Node counter, int n) { if (n > 0) { tick(counter, n - 1); counter.value++; } }

  static int sumAll(int[] a) { return a == null ? 0 : from(a, 0); }
  static int sumOn(int n) { return n < 0 ? 0 : count(n); }
  static int shifted(int e) { return e == 0 ? 1 : shifted(e >> 1); }

  static int lateNull(int n) { return n > 99 ? 0 : made(n, 0).value; }
  private static Node made(int n, int depth) { return depth == 60 ? null : n <= 0 ? new Node() : made(n - 1, depth + 1); }

  static void lateCatch(int n) {
    try {
      if (n < 100) refuses(n, 0);
    } catch (IllegalStateException e) {
      assert false;
    }
  }

  static void swapped(int n) { if (n < 100) both(new Node(), null, n, 0); }
  private static void both(Node a, Node b, int n, int depth) { if (n > 0) both(depth == 50 ? b : a, b, n - 1, depth + 1); a.value = 1; }

  static void deepAfter(int n) { if (n < 100) before(new Node(), n); }
  private static void before(Node counter, int n) { assert counter.value++ < 50; if (n > 0) before(counter, n - 1); }

  static void overflowSeen(int n) {
    try {
      if (n >= 0) count(n);
    } catch (StackOverflowError e) {
      assert false;
    }
  }

  static int upAndDown(int n) { return n < 0 || n > 90 ? 0 : n == 90 ? upAndDown(n - 1) : upAndDown(n + 1); }
}
