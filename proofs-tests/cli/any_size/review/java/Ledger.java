// Contracts in JML, which the proof must check or leave open.
// Each entry first calls `edge`, which cuts the bounded search, so that only a proof can give a pass.
public /*@ nullable_by_default @*/ class Ledger {
  static final class Node {
    int load;
    /*@ nullable @*/ Node next;
  }

  Node head;
  int audits;

  boolean valid() {
    return ok(head);
  }

  static boolean ok(Node n) {
    return n == null || (n.load >= 0 && ok(n.next));
  }

  static void edge(Node n) {
    if (n != null) edge(n.next);
  }

  // The result is 0 for a first load of 0.
  //@ ensures \result > 0;
  int faultyEnsures() {
    edge(head);
    return head == null ? 1 : head.load;
  }

  //@ ensures \result >= 0;
  int soundEnsures() {
    edge(head);
    return head == null ? 1 : head.load;
  }

  // The precondition admits -1.
  //@ requires load >= -1;
  void faultyRequires(int load) {
    edge(head);
    if (head != null) head.load = load;
  }

  //@ requires load >= 0;
  void soundRequires(int load) {
    edge(head);
    if (head != null) head.load = load;
  }

  // The recursion breaks its own precondition at the fifth node.
  void faultyBudget() {
    edge(head);
    spend(head, 4);
  }

  //@ requires budget >= 0;
  static void spend(Node n, int budget) {
    if (n != null) spend(n.next, budget - 1);
  }

  void soundBudget() {
    edge(head);
    save(head, 4);
  }

  //@ requires budget >= 0;
  static void save(Node n, int budget) {
    if (n != null && budget > 0) save(n.next, budget - 1);
  }

  // The loop's invariant fails after 50 nodes.
  void faultyLoopInvariant() {
    edge(head);
    int seen = 0;
    //@ loop_invariant seen <= 50;
    for (Node n = head; n != null; n = n.next) seen++;
  }

  void soundLoopInvariant() {
    edge(head);
    int seen = 0;
    //@ loop_invariant seen >= 0;
    for (Node n = head; n != null; n = n.next) if (seen < 50) seen++;
  }

  // The variant becomes negative after 50 nodes.
  void faultyDecreases() {
    edge(head);
    int left = 50;
    //@ decreases left;
    for (Node n = head; n != null; n = n.next) left--;
  }

  void soundDecreases() {
    edge(head);
    int left = 50;
    //@ decreases left;
    for (Node n = head; n != null && left > 0; n = n.next) left--;
  }

  // The method writes a field that its frame does not name.
  //@ assignable \nothing;
  void faultyFrame() {
    edge(head);
    if (head != null) audits++;
  }

  //@ assignable audits;
  void soundFrame() {
    edge(head);
    if (head != null) audits++;
  }

  // The exact sum in the assertion is not the one that Java computes.
  void faultyExact() {
    edge(head);
    if (head == null) return;
    int twice = head.load + head.load;
    //@ assert twice == head.load + head.load;
  }

  void soundExact() {
    edge(head);
    if (head == null) return;
    long twice = (long) head.load + head.load;
    //@ assert twice == head.load + head.load;
  }

  // The method must throw, but returns if the list is not empty.
  //@ exceptional_behavior signals_only IllegalStateException;
  void faultyExceptional() {
    edge(head);
    if (head == null) throw new IllegalStateException();
  }

  //@ normal_behavior ensures true;
  void soundExceptional() {
    edge(head);
  }
}
