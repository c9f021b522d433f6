// SPDX-License-Identifier: Apache-2.0
package java.util;

import java.util.HashMap.Node;
import java.util.function.BiFunction;
import java.util.function.Function;

/** The methods of HashMap that take a function. They fork on whether it is called, and not on which entry has the key. */
abstract class HashMap_Functions<K, V> extends HashMap_Entries<K, V> {
  public V computeIfAbsent(K key, Function<? super K, ? extends V> function) {
    if (function == null) throw new NullPointerException();
    int hash = hash(key);
    Node<K, V> node = findAfterGrowth(hash, key);
    if (node != null && node.value != null) {
      afterNodeAccess(node);
      return node.value;
    }
    V value = unlessModified(modCount, function.apply(key));
    return value == null ? null : update(node, hash, key, value);
  }

  public V compute(K key, BiFunction<? super K, ? super V, ? extends V> function) {
    if (function == null) throw new NullPointerException();
    int hash = hash(key);
    Node<K, V> node = findAfterGrowth(hash, key);
    return update(node, hash, key, unlessModified(modCount, function.apply(key, node == null ? null : node.value)));
  }

  public V merge(K key, V value, BiFunction<? super V, ? super V, ? extends V> function) {
    if (value == null || function == null) throw new NullPointerException();
    int hash = hash(key);
    Node<K, V> node = findAfterGrowth(hash, key);
    V old = node == null ? null : node.value;
    return update(node, hash, key, old == null ? value : unlessModified(modCount, function.apply(old, value)));
  }

  private V unlessModified(int modCountBefore, V result) {
    if (modCount != modCountBefore) throw new ConcurrentModificationException();
    return result;
  }

  private V update(Node<K, V> node, int hash, K key, V value) {
    if (node == null) {
      if (value != null) prepend(hash, key, value);
    } else if (value == null) {
      removeNode(hash, key, null, false, true);
    } else {
      node.value = value;
      afterNodeAccess(node);
    }
    return value;
  }
}
