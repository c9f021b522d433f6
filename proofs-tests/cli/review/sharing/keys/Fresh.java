// SPDX-License-Identifier: Apache-2.0
// A sorted list in which a method with a test of the class links a node without a key.
public class Fresh<K extends Comparable<K>> {
  private static final class Node<K> { K key; Node<K> next; }
  private Node<K> head;
  boolean valid() {
    for (Node<K> n = head; n != null && n.next != null; n = n.next) if (n.key.compareTo(n.next.key) >= 0) return false;
    return true;
  }
  public void push(K k) {
    if (k == null || (head != null && k.compareTo(head.key) >= 0)) return;
    Node<K> n = new Node<>(); n.key = k; n.next = head; head = n;
  }
  public void reset(Object o) {
    if (o instanceof Comparable<?>) head = new Node<>();
  }
}
