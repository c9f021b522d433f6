public class CountedQueue {
  static final class Node {
    int key;
    Node next;
  }

  private Node head, tail;
  private int size;

  private static CountedQueue of(int[] keys, int slack) {
    CountedQueue all = new CountedQueue();
    for (int key : keys) {
      Node n = new Node();
      n.key = key;
      if (all.size++ == 0) all.head = n;
      else all.tail.next = n;
      all.tail = n;
    }
    return all;
  }

  // Mutated from here on.
  boolean valid() {
    int count = 0;
    Node last = null;
    for (Node n = head; n != null; n = n.next) {
      count++;
      if (count > size) return false;
      last = n;
    }
    return count == size && last == tail;
  }

  public void insert(int key) {
    Node n = new Node();
    n.key = key;
    if (head == null) head = n;
    else tail.next = n;
    tail = n;
    size++;
  }

  public void delete(int key) {
    Node before = null, n = head;
    while (n != null && n.key != key) {
      before = n;
      n = n.next;
    }
    if (n == null) return;
    if (before == null) head = n.next;
    else before.next = n.next;
    if (n == tail) tail = before;
    size--;
  }

  public void reverse(int key) {
    Node done = null, n = head;
    tail = n;
    while (n != null) {
      Node rest = n.next;
      n.next = done;
      done = n;
      n = rest;
    }
    head = done;
  }
}
