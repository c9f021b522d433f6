// SPDX-License-Identifier: Apache-2.0
/** A stack of baskets in nodes. */
public class Baskets {
  public static final class Label {
    public int code;
  }

  public static final class Basket {
    public int weight;
    public final Label label = new Label();
  }

  private static final class Node {
    Basket basket;
    Node next;
  }

  private Node head;
  private int size;

  boolean repOK() {
    int count = 0;
    for (Node n = head; n != null; n = n.next) if (++count > size) return false;
    return count == size;
  }

  public void push(Basket b) {
    Node n = new Node();
    n.basket = b;
    n.next = head;
    head = n;
    size++;
  }

  public Basket pop() {
    if (head == null) return null;
    Basket b = head.basket;
    head = head.next;
    size--;
    return b;
  }
}
