// SPDX-License-Identifier: Apache-2.0
/** A later binding hides an earlier one, and remove drops all bindings of the key. */
public class Bindings<K, V> {
  private static final class Node<K, V> {
    K key;
    V value;
    Node<K, V> next;
  }

  private Node<K, V> first;

  public void put(K key, V value) {
    Node<K, V> node = new Node<>();
    node.key = key;
    node.value = value;
    node.next = first;
    first = node;
  }

  public V get(K key) {
    for (Node<K, V> at = first; at != null; at = at.next) {
      if (at.key.equals(key)) return at.value;
    }
    return null;
  }

  public void remove(K key) {
    while (first != null && first.key.equals(key)) first = first.next;
    for (Node<K, V> at = first; at != null; at = at.next) {
      while (at.next != null && at.next.key.equals(key)) at.next = at.next.next;
    }
  }
}
