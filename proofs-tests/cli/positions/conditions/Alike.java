import java.util.HashSet;
import java.util.Set;

public class Alike {
  static final class Node {
    int value;
    Node next;

    @Override
    public boolean equals(Object other) {
      return other instanceof Node n && n.value == value;
    }

    @Override
    public int hashCode() {
      return 0;
    }
  }

  private Node head;
  private int size;

  boolean valid() {
    Set<Node> seen = new HashSet<>();
    Node n = head;
    while (n != null && seen.add(n)) n = n.next;
    return n == null && seen.size() == size;
  }

  public void add_repeatsValue() {
    Node n = new Node();
    n.value = Math.min(size, 300);
    n.next = head;
    if (size < 300) return;
    head = n;
    size++;
  }
}
