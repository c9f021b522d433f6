import java.util.HashSet;
import java.util.Set;

/** The set compares the nodes of Alike by their values, and those of Visited by identity. */
public class Visited {
  static final class Node {
    Node next;
  }

  private Node head;
  private int size;

  boolean valid() {
    Set<Node> seen = new HashSet<>();
    Node n = head;
    while (n != null && seen.add(n)) n = n.next;
    return n == null && seen.size() == size;
  }

  public void add() {
    Node n = new Node();
    n.next = head;
    head = n;
    size++;
  }
}
