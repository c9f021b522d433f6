// Exceptions that write a static field. The search must find the throw on the empty list, so these need --unwind 1.
// Each entry first calls `edge`, which cuts the search on longer lists.
public class Debts {
  static final class Node {
    int load;
    Node next;
  }

  static final class Counted extends RuntimeException {
    Counted() {
      debt = level;
    }
  }

  static int debt, level;
  Node head;

  boolean valid() {
    return debt >= 0 && ok(head);
  }

  static boolean ok(Node n) {
    return n == null || (n.load >= 0 && ok(n.next));
  }

  static void edge(Node n) {
    if (n != null) edge(n.next);
  }

  // The constructor of the exception writes a static field that the invariant reads.
  void faultyStatic(int key) {
    edge(head);
    level = head == null ? 0 : -1;
    if (key < 0) throw new Counted();
  }

  void soundStatic(int key) {
    edge(head);
    level = head == null ? 0 : -1;
    if (key < 0) throw new IllegalArgumentException("key " + key);
  }
}
