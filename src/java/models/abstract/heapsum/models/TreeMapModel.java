// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

import static heapsum.models.Failures.nonNull;
import static heapsum.models.Failures.unmodelled;
import static heapsum.models.Primitives.name;
import static heapsum.models.Primitives.refuse;

import java.io.Serializable;
import java.util.AbstractMap;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;

/** A TreeMap that the program has constructed, with strings or integers as its keys, in their natural order. */
@Replaces("java.util.TreeMap")
@SuppressWarnings("serial")
public final class TreeMapModel<K, V> extends AbstractMap<K, V> implements NavigableMap<K, V>, Cloneable, Serializable {
  final Table<K, V> table = new Table<>();
  /** An input may have a comparator, and any keys. */
  private boolean isConstructed$;
  private boolean hadStrings$;
  private boolean hadIntegers$;

  public TreeMapModel() { isConstructed$ = true; }

  private int nameOf(Object key) {
    if (!isConstructed$) throw refuse("a key of a TreeMap of the input");
    boolean fits = nonNull(key) instanceof String ? !hadIntegers$ : key instanceof Integer && !hadStrings$;
    if (!fits) throw refuse("a TreeMap with other keys than only strings or only integers");
    return name(key);
  }

  @Override
  public int size() { return table.size(); }

  @Override
  public void clear() { table.clear(); }

  @Override
  public boolean containsKey(Object key) { return table.has(nameOf(key)); }

  @Override
  public V get(Object key) { return table.value(nameOf(key)); }

  @Override
  public V put(K key, V value) {
    V old = get(key);
    table.put(nameOf(key), key, value);
    if (key instanceof String) hadStrings$ = true;
    else hadIntegers$ = true;
    return old;
  }

  @Override
  public V remove(Object key) {
    V old = get(key);
    table.remove(nameOf(key));
    return old;
  }

  @Override
  public boolean containsValue(Object value) { throw unmodelled(); }

  @Override
  public void putAll(Map<? extends K, ? extends V> from) { throw unmodelled(); }

  @Override
  public V putIfAbsent(K key, V value) { throw unmodelled(); }

  @Override
  public V replace(K key, V value) { throw unmodelled(); }

  @Override
  public boolean replace(K key, V old, V value) { throw unmodelled(); }

  @Override
  public V computeIfAbsent(K key, Function<? super K, ? extends V> function) { throw unmodelled(); }

  @Override
  public V computeIfPresent(K key, BiFunction<? super K, ? super V, ? extends V> function) { throw unmodelled(); }

  @Override
  public V compute(K key, BiFunction<? super K, ? super V, ? extends V> function) { throw unmodelled(); }

  @Override
  public V merge(K key, V given, BiFunction<? super V, ? super V, ? extends V> function) { throw unmodelled(); }

  @Override
  public void forEach(BiConsumer<? super K, ? super V> action) { table.forEachPair(action); }

  @Override
  public void replaceAll(BiFunction<? super K, ? super V, ? extends V> function) { throw unmodelled(); }

  @Override
  public Set<K> keySet() { throw unmodelled(); }

  @Override
  public Collection<V> values() { throw unmodelled(); }

  @Override
  public Set<Entry<K, V>> entrySet() { throw unmodelled(); }

  @Override
  public Comparator<? super K> comparator() { throw unmodelled(); }

  @Override
  public K firstKey() { throw unmodelled(); }

  @Override
  public K lastKey() { throw unmodelled(); }

  @Override
  public Entry<K, V> firstEntry() { throw unmodelled(); }

  @Override
  public Entry<K, V> lastEntry() { throw unmodelled(); }

  @Override
  public Entry<K, V> pollFirstEntry() { throw unmodelled(); }

  @Override
  public Entry<K, V> pollLastEntry() { throw unmodelled(); }

  @Override
  public Entry<K, V> lowerEntry(K key) { throw unmodelled(); }

  @Override
  public K lowerKey(K key) { throw unmodelled(); }

  @Override
  public Entry<K, V> floorEntry(K key) { throw unmodelled(); }

  @Override
  public K floorKey(K key) { throw unmodelled(); }

  @Override
  public Entry<K, V> ceilingEntry(K key) { throw unmodelled(); }

  @Override
  public K ceilingKey(K key) { throw unmodelled(); }

  @Override
  public Entry<K, V> higherEntry(K key) { throw unmodelled(); }

  @Override
  public K higherKey(K key) { throw unmodelled(); }

  @Override
  public NavigableMap<K, V> descendingMap() { throw unmodelled(); }

  @Override
  public NavigableSet<K> navigableKeySet() { throw unmodelled(); }

  @Override
  public NavigableSet<K> descendingKeySet() { throw unmodelled(); }

  @Override
  public NavigableMap<K, V> subMap(K from, boolean hasFrom, K to, boolean hasTo) { throw unmodelled(); }

  @Override
  public NavigableMap<K, V> headMap(K to, boolean hasTo) { throw unmodelled(); }

  @Override
  public NavigableMap<K, V> tailMap(K from, boolean hasFrom) { throw unmodelled(); }

  @Override
  public SortedMap<K, V> subMap(K from, K to) { throw unmodelled(); }

  @Override
  public SortedMap<K, V> headMap(K to) { throw unmodelled(); }

  @Override
  public SortedMap<K, V> tailMap(K from) { throw unmodelled(); }

  @Override
  public Object clone() { throw unmodelled(); }
}
