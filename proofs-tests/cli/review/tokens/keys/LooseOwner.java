// SPDX-License-Identifier: Apache-2.0
// A generic stack, whose nodes have an owner of type Object.
public class LooseOwner<E> {
  private static final class Node<E> { E key; Node<E> next; Object owner; }
  private Node<E> head;
  private int size;
  public boolean valid() {
    int count = 0;
    for (Node<E> n = head; n != null; n = n.next) {
      if (n.key == null || n.owner != this || ++count > size) return false;
    }
    return count == size;
  }
  public void push(E e) {
    if (e == null || e == this || size > 99) return;
    Node<E> n = new Node<>();
    n.key = e; n.next = head; n.owner = this; head = n; size++;
  }
  public void pop() { if (head != null) { head = head.next; size--; } }
  public void replace(E e) { if (head != null && e != null && e != this) head.key = e; }
  public void dropSecond() { if (head != null && head.next != null) { head.next = head.next.next; size--; } }
  public void spoil() { if (head != null) head.key = null; }
}
