// The comment before a method is its right verdict, model-labelled.
class Chain {
  static class Node { int value; Node next; }
  Node head;
  int size;

  // equivalent
  int length() { return count(head); }
  private static int count(Node at) { return at == null ? 0 : 1 + count(at.next); }
  // equivalent
  void push(int v) { size += 1; Node rest = head; head = new Node(); head.next = rest; head.value = v; }
  // equivalent
  boolean contains(int v) { Node at = head; while (at != null && at.value != v) at = at.next; return at != null; }
  // equivalent
  void append(int v) {
    Node before = new Node(); before.next = head;
    Node at = before; while (at.next != null) at = at.next;
    at.next = new Node(); at.next.value = v;
    head = before.next;
  }
  // equivalent
  static Node copy(Node n) {
    Node first = new Node();
    for (Node at = first; n != null; n = n.next) { at = at.next = new Node(); at.value = n.value; }
    return first.next;
  }
  // different only under aliasing
  static void swapValues(Node a, Node b) { a.value ^= b.value; b.value ^= a.value; a.value ^= b.value; }
  // different only in the heap, after an exception
  static void linkAfter(Node at, Node n) { Node rest = at.next; at.next = n; n.next = rest; }
  // different only in the heap
  int pop() { int v = head.value; head = head.next; return v; }
  // different only in the heap: one node instead of two
  static Node ring(int v) { Node a = new Node(); a.value = v; a.next = a; return a; }
  // different
  void remove(int v) {
    while (head != null && head.value == v) head = head.next;
    for (Node at = head; at != null && at.next != null; at = at.next) if (at.next.value == v) at.next = at.next.next;
  }
  // different
  int last() { return head.next == null ? head.value : head.next.value; }
}
