// SPDX-License-Identifier: Apache-2.0
// A box without owners, whose checker wants a key.
public class Filled<T> {
  public static final class Node<T> { private T key; private int uses; }
  private Node<T> head;
  private T top;
  public boolean valid() { return head == null || (head.uses >= 0 && head.key != null); }
  public Node<T> put(T k) {
    if (k == null) return null; head = new Node<>(); head.key = k; head.uses = 1; top = k;
    return head;
  }
  public void reset(Node<T> n) { if (n != null) n.uses = 0; }
}
