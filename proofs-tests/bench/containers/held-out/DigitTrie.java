public class DigitTrie {
  private static final class Node {
    boolean isKey;
    int keys;
    Node zero, one;
  }

  private final Node root = new Node();

  public int size() {
    return root.keys;
  }

  public boolean contains(int key) {
    Node at = root;
    for (int rest = key; rest != 0 && at != null; rest >>>= 1) at = (rest & 1) == 0 ? at.zero : at.one;
    return at != null && at.isKey;
  }

  public void add(int key) {
    if (contains(key)) return;
    Node at = root;
    for (int rest = key; rest != 0; rest >>>= 1) {
      at.keys++;
      if ((rest & 1) == 0) at = at.zero != null ? at.zero : (at.zero = new Node());
      else at = at.one != null ? at.one : (at.one = new Node());
    }
    at.keys++;
    at.isKey = true;
  }

  boolean repOK() {
    return isCounted(root);
  }

  private static int keys(Node n) {
    return n == null ? 0 : n.keys;
  }

  private static boolean isCounted(Node n) {
    return n == null || n.keys == (n.isKey ? 1 : 0) + keys(n.zero) + keys(n.one) && isCounted(n.zero) && isCounted(n.one);
  }
}
