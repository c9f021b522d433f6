// SPDX-License-Identifier: Apache-2.0
package java.util;

import java.util.function.BiConsumer;
import java.util.function.BiFunction;

/**
 * An allocated IdentityHashMap has any order. Its keys all start at the first slot (hash-in, util.txt), so the entries lie side by
 * side, and each permutation of them is a valid table. An iteration permutes them if the map has changed since the last one.
 */
abstract class IdentityHashMap_Order<K, V> extends AbstractMap_Made {
  Object[] table;
  int size, modCount;
  int orderedAt$;

  abstract class KeySet {
    private native Iterator<K> original$iterator();
    private native Spliterator<K> original$spliterator();
    private native <T> T[] original$toArray(T[] into);

    public Iterator<K> iterator() {
      chooseOrder();
      return original$iterator();
    }

    public Spliterator<K> spliterator() {
      chooseOrder();
      return original$spliterator();
    }

    public <T> T[] toArray(T[] into) {
      chooseOrder();
      return original$toArray(into);
    }
  }

  abstract class Values {
    private native Iterator<V> original$iterator();
    private native Spliterator<V> original$spliterator();
    private native <T> T[] original$toArray(T[] into);

    public Iterator<V> iterator() {
      chooseOrder();
      return original$iterator();
    }

    public Spliterator<V> spliterator() {
      chooseOrder();
      return original$spliterator();
    }

    public <T> T[] toArray(T[] into) {
      chooseOrder();
      return original$toArray(into);
    }
  }

  abstract class EntrySet {
    private native Iterator<Map.Entry<K, V>> original$iterator();
    private native Spliterator<Map.Entry<K, V>> original$spliterator();
    private native <T> T[] original$toArray(T[] into);

    public Iterator<Map.Entry<K, V>> iterator() {
      chooseOrder();
      return original$iterator();
    }

    public Spliterator<Map.Entry<K, V>> spliterator() {
      chooseOrder();
      return original$spliterator();
    }

    public <T> T[] toArray(T[] into) {
      chooseOrder();
      return original$toArray(into);
    }
  }

  private static native int hash(Object key, int length);
  private native void original$forEach(BiConsumer<? super K, ? super V> action);
  private native void original$replaceAll(BiFunction<? super K, ? super V, ? extends V> function);

  public void forEach(BiConsumer<? super K, ? super V> action) {
    chooseOrder();
    original$forEach(action);
  }

  public void replaceAll(BiFunction<? super K, ? super V, ? extends V> function) {
    chooseOrder();
    original$replaceAll(function);
  }

  final void chooseOrder() {
    if (!made$ || size < 2 || orderedAt$ == modCount || !HeapsumOrder.isOpen(this)) return;
    orderedAt$ = modCount;
    HeapsumOrder.limit(size);
    Object[][] entries = new Object[size][];
    for (int i = 0; i < entries.length; i++) {
      if (table[2 * i] == null || hash(table[2 * i], table.length) != 0) HeapsumOrder.unknownWalk();
      entries[i] = new Object[] {table[2 * i], table[2 * i + 1]};
    }
    HeapsumOrder.shuffle(entries, true);
    for (int i = 0; i < entries.length; i++) {
      table[2 * i] = entries[i][0];
      table[2 * i + 1] = entries[i][1];
    }
  }
}
