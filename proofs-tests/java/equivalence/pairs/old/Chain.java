class Chain {
  static class Node { int value; Node next; }
  Node head;
  int size;

  int length() { int n = 0; for (Node at = head; at != null; at = at.next) n++; return n; }
  void push(int v) { Node n = new Node(); n.value = v; n.next = head; head = n; size++; }
  boolean contains(int v) { for (Node at = head; at != null; at = at.next) if (at.value == v) return true; return false; }
  void append(int v) {
    Node n = new Node(); n.value = v;
    if (head == null) { head = n; return; }
    Node at = head; while (at.next != null) at = at.next;
    at.next = n;
  }
  static Node copy(Node n) { if (n == null) return null; Node c = new Node(); c.value = n.value; c.next = copy(n.next); return c; }
  static void swapValues(Node a, Node b) { int t = a.value; a.value = b.value; b.value = t; }
  static void linkAfter(Node at, Node n) { n.next = at.next; at.next = n; }
  int pop() { int v = head.value; head = head.next; size--; return v; }
  static Node ring(int v) { Node a = new Node(), b = new Node(); a.value = b.value = v; a.next = b; b.next = a; return a; }
  void remove(int v) {
    while (head != null && head.value == v) head = head.next;
    for (Node at = head; at != null && at.next != null; ) if (at.next.value == v) at.next = at.next.next; else at = at.next;
  }
  int last() { Node at = head; while (at.next != null) at = at.next; return at.value; }
}
