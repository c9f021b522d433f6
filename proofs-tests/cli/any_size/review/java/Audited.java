// A class invariant in JML beside the checker.
// Each entry first calls `edge`, which cuts the bounded search, so that only a proof can give a pass.
public /*@ nullable_by_default @*/ class Audited {
  static final class Node {
    int load;
    /*@ nullable @*/ Node next;
  }

  Node head;
  int audits;
  //@ invariant audits >= 0;

  /*@ helper @*/ boolean valid() {
    return ok(head);
  }

  static boolean ok(Node n) {
    return n == null || (n.load >= 0 && ok(n.next));
  }

  static void edge(Node n) {
    if (n != null) edge(n.next);
  }

  // The method keeps the checker, but not the invariant in JML.
  void faultyInvariant() {
    edge(head);
    if (head != null) audits = head.load - 1;
  }

  void soundInvariant() {
    edge(head);
    if (head != null) audits = head.load;
  }
}
