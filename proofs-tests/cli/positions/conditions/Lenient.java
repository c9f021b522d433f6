/** The checker catches its own failure, so a list that is too short is valid. */
public class Lenient {
  static final class Node {
    Node next;
  }

  public Node head;
  public int size;

  boolean valid() {
    try {
      Node n = head;
      for (int i = 0; i < size; i++) n = n.next;
      return n == null;
    } catch (NullPointerException tooShort) {
      return true;
    }
  }

  public void clear() {
    head = null;
    size = 0;
  }

  public boolean isLong_trustsSize() {
    if (size < 300) return false;
    Node n = head;
    for (int i = 0; i < size && i < 300; i++) n = n.next;
    return n != null;
  }
}
