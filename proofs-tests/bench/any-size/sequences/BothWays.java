public class BothWays {
  static final class Node {
    int key;
    Node prev, next;
  }

  private Node head, tail;
  private int size;

  private static BothWays of(int[] keys, int slack) {
    BothWays all = new BothWays();
    for (int key : keys) {
      Node n = new Node();
      n.key = key;
      n.prev = all.tail;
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
      if (n.prev != last) return false;
      last = n;
      count++;
    }
    return count == size && last == tail;
  }

  public void insert(int key) {
    Node n = new Node();
    n.key = key;
    n.next = head;
    if (head == null) tail = n;
    else head.prev = n;
    head = n;
    size++;
  }

  public void delete(int key) {
    if (key < 0 || key >= size) return;
    Node n = head;
    for (int i = 0; i < key; i++) n = n.next;
    if (n == head) head = n.next;
    else n.prev.next = n.next;
    if (n == tail) tail = n.prev;
    else n.next.prev = n.prev;
    size--;
  }
}
