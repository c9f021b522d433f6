// A list whose holder and nodes keep boxed numbers under wider types.
// Each entry first calls `edge`, which cuts the bounded search, so that only a proof can give a pass.
public class Tags {
  static final class Node {
    int load;
    Object mark;
    Integer weight;
    Node next;
  }

  Node head;
  Object tag;
  Number amount;
  Integer first, last;

  boolean untagged() {
    return !(tag instanceof Integer) && ok(head);
  }

  boolean narrow() {
    return !(amount instanceof Long) && ok(head);
  }

  boolean distinct() {
    return first != null && !first.equals(last) && ok(head);
  }

  boolean unmarked() {
    return plain(head);
  }

  boolean weighed() {
    return heavy(head);
  }

  static boolean ok(Node n) {
    return n == null || (n.load >= 0 && ok(n.next));
  }

  static boolean plain(Node n) {
    return n == null || (!(n.mark instanceof Integer) && plain(n.next));
  }

  static boolean heavy(Node n) {
    return n == null || (n.weight != null && n.weight > 0 && heavy(n.next));
  }

  static void edge(Node n) {
    if (n != null) edge(n.next);
  }

  // The receiver gets a new box of the class that the invariant forbids.
  void faultyTag(int key) {
    edge(head);
    if (head != null) tag = key;
  }

  void soundTag(int key) {
    edge(head);
    if (head != null) tag = (long) key;
  }

  // The loop stores a Long once it meets a large load.
  void faultyAmount() {
    edge(head);
    for (Node n = head; n != null; n = n.next) if (n.load > 1000) amount = (long) n.load;
  }

  void soundAmount() {
    edge(head);
    for (Node n = head; n != null; n = n.next)
      if (n.load > 1000) {
        amount = n.load;
        return;
      }
  }

  // The first load of more than 1000 is kept as a Long.
  void faultyFirstAmount() {
    edge(head);
    for (Node n = head; n != null; n = n.next)
      if (n.load > 1000) {
        amount = (long) n.load;
        return;
      }
  }

  void soundFirstAmount() {
    edge(head);
    for (Node n = head; n != null; n = n.next)
      if (n.load > 1000) {
        amount = null;
        return;
      }
  }

  // A node gets a new box of the class that the invariant forbids.
  void faultyMark(int key) {
    edge(head);
    if (head != null) head.mark = key;
  }

  void soundMark(int key) {
    edge(head);
    if (head != null) head.mark = (long) key;
  }

  // The boxed weight overflows.
  void faultyWeight() {
    edge(head);
    if (head != null) head.weight++;
  }

  void soundWeight() {
    edge(head);
    if (head != null && head.weight < 100) head.weight++;
  }

  // The number overflows in a box that is never stored.
  void faultyLocalBox() {
    edge(head);
    if (head == null) return;
    Integer more = head.load + 1;
    head.load = more;
  }

  void soundLocalBox() {
    edge(head);
    if (head == null) return;
    Integer more = head.load / 2 + 1;
    head.load = more;
  }

  // The method fails just where it skips the box that would overflow.
  void faultySkippedBox(int key) {
    edge(head);
    if (head == null) return;
    Integer next = key < Integer.MAX_VALUE ? Integer.valueOf(key + 1) : null;
    head.weight = next == null ? 0 : 1;
  }

  void soundSkippedBox(int key) {
    edge(head);
    if (head == null) return;
    Integer next = key < Integer.MAX_VALUE ? Integer.valueOf(key + 1) : null;
    head.weight = next == null ? 2 : 1;
  }

  // The box that was just stored has another class than the cast expects.
  void faultyCast(int key) {
    edge(head);
    if (head == null) return;
    tag = (long) key;
    amount = (Short) tag;
  }

  void soundCast(int key) {
    edge(head);
    if (head == null) return;
    tag = (short) key;
    amount = (Short) tag;
  }

  // In a list of more than 100 nodes, the two numbers become equal.
  void faultyEqual() {
    edge(head);
    int seen = 0;
    for (Node n = head; n != null && seen <= 100; n = n.next) seen++;
    if (seen > 100) last = first.intValue();
  }

  void soundEqual() {
    edge(head);
    int seen = 0;
    for (Node n = head; n != null && seen <= 100; n = n.next) seen++;
    if (seen > 100) last = first == 0 ? 1 : 0;
  }
}
