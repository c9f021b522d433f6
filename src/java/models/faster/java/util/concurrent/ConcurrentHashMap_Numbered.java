// SPDX-License-Identifier: Apache-2.0
package java.util.concurrent;

import static java.lang.HeapsumIntrinsics.*;

import java.util.AbstractMap_Made;
import java.util.HeapsumKeys;
import java.util.HeapsumNumbering;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap.Node;
import java.util.function.BiFunction;
import java.util.function.Function;

/** See HeapsumNumbering. Properties keeps its entries in such a map. */
abstract class ConcurrentHashMap_Numbered<K, V> extends AbstractMap_Made {
  Node<K, V>[] table;
  long baseCount;
  int sizeCtl;
  /** The number of functions that are running for this map. */
  int computing$;
  HeapsumNumbering numbering$;
  /** The JDK reads the table just before it passes it to a new Traverser. */
  static ConcurrentHashMap_Numbered<?, ?> lastRead$;

  final class Numbering extends HeapsumNumbering {
    Numbering(boolean isOfInput) { super(isOfInput); }

    protected int size() { return (int) baseCount; }

    protected Map.Entry<?, ?>[] table() { return table; }

    protected Map.Entry<?, ?> next(Map.Entry<?, ?> node) { return ((Node<?, ?>) node).next; }

    protected int storedCode(Map.Entry<?, ?> node) { return ConcurrentHashMap.spread(((Node<?, ?>) node).hash); }

    @SuppressWarnings("unchecked")
    protected void move(Map.Entry<?, ?> node, int code) {
      give(storedCode(node));
      V value = original$replaceNode(node.getKey(), null, null);
      give(code);
      original$putVal((K) node.getKey(), value, false);
    }
  }

  private native V original$get(Object key);
  private native V original$putVal(K key, V value, boolean onlyIfAbsent);
  private native V original$replaceNode(Object key, V value, Object expected);
  private native V original$computeIfAbsent(K key, Function<? super K, ? extends V> function);
  private native V original$computeIfPresent(K key, BiFunction<? super K, ? super V, ? extends V> function);
  private native V original$compute(K key, BiFunction<? super K, ? super V, ? extends V> function);
  private native V original$merge(K key, V value, BiFunction<? super V, ? super V, ? extends V> function);
  private native Node<K, V>[] original$initTable();
  private native void original$addCount(long count, int check);

  final HeapsumNumbering numbering() {
    if (numbering$ == null) numbering$ = new Numbering(!made$);
    return numbering$;
  }

  final Node<K, V>[] read$table() {
    if (computing$ > 0 && numbering().hasNumbers()) HeapsumKeys.unknownOrder();
    numbering().restoreOrder();
    lastRead$ = this;
    return table;
  }

  // These two read the table, but not its order.
  private Node<K, V>[] initTable() { return original$initTable(); }

  private void addCount(long count, int check) {
    if (!made$ && count > 0) numbering().noteNewKey();
    original$addCount(count, check);
  }

  @SuppressWarnings("unchecked")
  public V get(Object key) {
    int code = HeapsumNumbering.realCode(key);
    if (!numbering().needsScan(key, code)) {
      HeapsumNumbering.give(code);
      return original$get(key);
    }
    Node<K, V> node = (Node<K, V>) numbering$.find(key);
    return select(same(node, null), new Node<K, V>(0, null, null), node).val;
  }

  /** With a null argument, the JDK's code throws before it asks for the hash code. */
  private void prepare(Object key, Object argument) {
    if (computing$ > 0) read$table();  // a JVM may throw if both keys have one bin
    if (table != null && baseCount + 1 >= sizeCtl) read$table();  // the order of a bin depends on when the table grows
    if (key != null && argument != null) HeapsumNumbering.give(numbering().codeOf(key));
  }

  final V putVal(K key, V value, boolean onlyIfAbsent) {
    prepare(key, value);
    return original$putVal(key, value, onlyIfAbsent);
  }

  final V replaceNode(Object key, V value, Object expected) {
    prepare(key, key);
    return original$replaceNode(key, value, expected);
  }

  public V computeIfAbsent(K key, Function<? super K, ? extends V> function) {
    prepare(key, function);
    computing$++;
    try {
      return original$computeIfAbsent(key, function);
    } finally {
      computing$--;
    }
  }

  public V computeIfPresent(K key, BiFunction<? super K, ? super V, ? extends V> function) {
    prepare(key, function);
    computing$++;
    try {
      return original$computeIfPresent(key, function);
    } finally {
      computing$--;
    }
  }

  public V compute(K key, BiFunction<? super K, ? super V, ? extends V> function) {
    prepare(key, function);
    computing$++;
    try {
      return original$compute(key, function);
    } finally {
      computing$--;
    }
  }

  public V merge(K key, V value, BiFunction<? super V, ? super V, ? extends V> function) {
    prepare(key, value == null ? null : function);
    computing$++;
    try {
      return original$merge(key, value, function);
    } finally {
      computing$--;
    }
  }
}
