// SPDX-License-Identifier: Apache-2.0
// A node has an Object that is not its owner, so no other instance gets the node.
public class Payload {
  public static final class Node {
    private Node next;
    private Object value;

    private Node() {}
  }

  private Node head;

  public Node push(Object value) {
    Node n = new Node();
    n.value = value;
    n.next = head;
    return head = n;
  }

  public Object valueAfterSearch(Node n) {
    Node at = head;
    while (at != n) at = at.next;
    return n.value;
  }
}
