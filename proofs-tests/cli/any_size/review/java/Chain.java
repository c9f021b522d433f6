// A list with a counter in the receiver, and the arithmetic of Java.
// Each entry first calls `edge`, which cuts the bounded search, so that only a proof can give a pass.
public class Chain {
  static final class Node {
    int load;
    Node next;
  }

  Node head;
  int size;

  boolean valid() {
    return ok(head) && size == length(head);
  }

  static boolean ok(Node n) {
    return n == null || (n.load >= 0 && ok(n.next));
  }

  static int length(Node n) {
    return n == null ? 0 : 1 + length(n.next);
  }

  static void edge(Node n) {
    if (n != null) edge(n.next);
  }

  // The counter is lowered although no node had the load.
  void faultyMissing(int load) {
    edge(head);
    head = without(head, load);
    if (head != null) size--;
  }

  Node without(Node n, int load) {
    if (n == null) return null;
    if (n.load == load) return n.next;
    n.next = without(n.next, load);
    return n;
  }

  void soundMissing(int load) {
    edge(head);
    head = counting(head, load);
  }

  Node counting(Node n, int load) {
    if (n == null) return null;
    if (n.load == load) {
      size--;
      return n.next;
    }
    n.next = counting(n.next, load);
    return n;
  }

  // The counter is read before the recursion changes it.
  void faultyStaleCounter(int load) {
    edge(head);
    size += (head = counting(head, load)) == null ? 0 : 0;
  }

  void soundStaleCounter(int load) {
    edge(head);
    size = ((head = counting(head, load)) == null ? 0 : 0) + size;
  }

  // The counter passes through a short.
  void faultyShortCounter() {
    edge(head);
    size = (short) size;
  }

  void soundShortCounter() {
    edge(head);
    size = (int) (long) size;
  }

  // The new node is not counted in a list of 1000 nodes.
  void faultyThousand() {
    edge(head);
    Node n = new Node();
    n.next = head;
    head = n;
    if (size != 1000) size++;
  }

  void soundThousand() {
    edge(head);
    if (size == 1000) return;
    Node n = new Node();
    n.next = head;
    head = n;
    size++;
  }

  // The product overflows in a list of 32768 nodes.
  void faultyProduct() {
    edge(head);
    if (head != null) head.load = size * 65536;
  }

  void soundProduct() {
    edge(head);
    if (head != null) head.load = size * 2;
  }

  // The loop counts in a byte.
  void faultyRecount() {
    edge(head);
    byte count = 0;
    for (Node n = head; n != null; n = n.next) count++;
    size = count;
  }

  void soundRecount() {
    edge(head);
    int count = 0;
    for (Node n = head; n != null; n = n.next) count++;
    size = count;
  }

  // The loop takes one step more than the list has nodes.
  void faultySteps() {
    edge(head);
    Node n = head;
    for (int i = size; i >= 0; i--) n = n.next;
  }

  void soundSteps() {
    edge(head);
    Node n = head;
    for (int i = size; i > 0; i--) n = n.next;
  }

  // The fast cursor may step over the end.
  void faultyMiddle() {
    edge(head);
    for (Node fast = head; fast != null; ) fast = fast.next.next;
  }

  void soundMiddle() {
    edge(head);
    for (Node fast = head; fast != null && fast.next != null; ) fast = fast.next.next;
  }

  // The loop cuts the rest of the list off, and counts one node.
  void faultyCut(int load) {
    edge(head);
    for (Node n = head; n != null && n.next != null; n = n.next)
      if (n.next.load == load) {
        n.next = null;
        size--;
        return;
      }
  }

  void soundCut(int load) {
    edge(head);
    for (Node n = head; n != null && n.next != null; n = n.next)
      if (n.next.load == load) {
        n.next = n.next.next;
        size--;
        return;
      }
  }

  // The loop inserts the same new node after each node with the load.
  void faultyReused(int load) {
    edge(head);
    Node made = new Node();
    for (Node n = head; n != null; n = n.next)
      if (n.load == load) {
        made.next = n.next;
        n.next = made;
        size++;
        n = made;
      }
  }

  void soundReused(int load) {
    edge(head);
    Node made = new Node();
    for (Node n = head; n != null; n = n.next)
      if (n.load == load) {
        made.next = n.next;
        n.next = made;
        size++;
        return;
      }
  }

  // The inner loop goes on with the outer one, which has not moved.
  void faultyLabel() {
    edge(head);
    Node a = head;
    outer:
    while (a != null) {
      for (Node b = a.next; b != null; b = b.next) if (b.load == 7) continue outer;
      a = a.next;
    }
  }

  void soundLabel() {
    edge(head);
    Node a = head;
    outer:
    while (a != null) {
      for (Node b = a.next; b != null; b = b.next) if (b.load == 7) break outer;
      a = a.next;
    }
  }

  // The sum of the loads overflows.
  void faultySum() {
    edge(head);
    int sum = 0;
    for (Node n = head; n != null; n = n.next) sum += n.load;
    if (head != null) head.load = sum;
  }

  void soundSum() {
    edge(head);
    int sum = 0;
    for (Node n = head; n != null; n = n.next) sum += n.load;
    if (head != null) head.load = Math.max(sum, 0);
  }

  // The least int has no absolute value.
  void faultyAbsolute(int key) {
    edge(head);
    if (head != null) head.load = Math.abs(key);
  }

  void soundAbsolute(int key) {
    edge(head);
    if (head != null) head.load = Math.abs(key / 2);
  }

  // The least int divided by -1 is negative.
  void faultyQuotient(int key) {
    edge(head);
    if (head != null && key < 0) head.load = key / -1;
  }

  void soundQuotient(int key) {
    edge(head);
    if (head != null && key < 0) head.load = key / -2;
  }

  // A remainder has the sign of its dividend.
  void faultyRemainder(int key) {
    edge(head);
    if (head != null) head.load = key % 8;
  }

  void soundRemainder(int key) {
    edge(head);
    if (head != null) head.load = key & 7;
  }

  // A shift by 32 is none.
  void faultyShift(int key) {
    edge(head);
    if (head != null) head.load = key >>> 32;
  }

  void soundShift(int key) {
    edge(head);
    if (head != null) head.load = key >>> 33;
  }
}
