// A list of keys with values. The test plants a fault by giving FAULT its number.
public final class Index {
  private static final byte FAULT = 0;

  private static final class Node {
    int key, value;
    Node next;
  }

  private Node first;

  boolean repOK() {
    return first == null || first.next != first;
  }

  private Node found(int key) {
    Node at = first;
    while (at != null && at.key != key) at = at.next;
    return at;
  }

  public void put(int key, int value) {
    Node node = found(key);
    if (node == null) {
      node = new Node();
      node.key = key;
      node.next = first;
      first = node;
    } else if (FAULT == 1) {
      return;
    }
    node.value = value;
  }

  public int get(int key) {
    Node node = found(key);
    return node == null ? -1 : node.value;
  }

  public boolean containsKey(int key) {
    return FAULT == 2 ? first != null && first.key == key : found(key) != null;
  }

  public void remove(int key) {
    first = without(first, key);
  }

  private static Node without(Node list, int key) {
    if (list == null) return null;
    Node copy = new Node();
    copy.key = list.key;
    copy.value = list.value;
    copy.next = without(list.next, key);
    return list.key != key ? copy : FAULT == 3 ? null : copy.next;
  }
}
