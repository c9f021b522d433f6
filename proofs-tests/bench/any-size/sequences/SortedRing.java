public class SortedRing {
  static final class Node {
    int key;
    Node next;
  }

  private Node head;
  private int size;

  public SortedRing() {
    head = new Node();
    head.next = head;
  }

  private static SortedRing of(int[] keys, int slack) {
    SortedRing all = new SortedRing();
    Node last = all.head;
    for (int key : keys) {
      last = last.next = new Node();
      last.key = key;
      all.size++;
    }
    last.next = all.head;
    return all;
  }

  // Mutated from here on.
  boolean valid() {
    if (head == null || head.next == null) return false;
    int count = 0;
    for (Node n = head.next; n != head; n = n.next) {
      count++;
      if (count > size || n.next == null) return false;
      if (n.next != head && n.key > n.next.key) return false;
    }
    return count == size;
  }

  public void insert(int key) {
    Node before = head;
    while (before.next != head && before.next.key < key) before = before.next;
    Node n = new Node();
    n.key = key;
    n.next = before.next;
    before.next = n;
    size++;
  }

  public void delete(int key) {
    if (size == 0) return;
    head.next = head.next.next;
    size--;
  }
}
