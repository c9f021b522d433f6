// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

import static heapsum.models.Failures.nonNull;
import static heapsum.models.Failures.refuseIfChanged;
import static heapsum.models.Failures.unmodelled;
import static heapsum.models.Keys.nameOf;
import static heapsum.models.Primitives.anyString;
import static heapsum.models.Primitives.refuse;

import heapsum.models.Table.Part;
import java.io.Serializable;
import java.util.AbstractCollection;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Collection;
import java.util.ConcurrentModificationException;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.Spliterator;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/** A HashMap with plain keys, in any order. */
@Replaces("java.util.HashMap")
@SuppressWarnings("serial")
public sealed class HashMapModel<K, V> extends AbstractMap<K, V> implements Cloneable, Serializable
    permits LinkedHashMapModel {
  final Table<K, V> table = new Table<>();
  private Set<K> keySet$;
  private Collection<V> valueView$;
  private Set<Entry<K, V>> entrySet$;

  public HashMapModel() {}

  public HashMapModel(int capacity) {
    if (capacity < 0) throw new IllegalArgumentException(anyString());
  }

  public HashMapModel(Map<? extends K, ? extends V> from) { putAll(from); }

  /** Is called where the JDK calls afterNodeAccess. */
  void accessed() {}

  boolean isLinked() { return false; }

  @Override
  public int size() { return table.size(); }

  @Override
  public boolean isEmpty() { return size() == 0; }

  @Override
  public boolean containsKey(Object key) { return table.has(nameOf(key)); }

  @Override
  public V get(Object key) { return getOrDefault(key, null); }

  @Override
  public V getOrDefault(Object key, V otherwise) {
    if (!containsKey(key)) return otherwise;
    accessed();
    return table.value(nameOf(key));
  }

  @Override
  public V put(K key, V value) {
    V old = get(key);
    table.put(nameOf(key), key, value);
    return old;
  }

  @Override
  public V putIfAbsent(K key, V value) {
    V old = get(key);
    if (old == null) table.put(nameOf(key), key, value);
    return old;
  }

  /** The JDK may enlarge its table before it reads the entries. Another class of map could see that in a callback. */
  @Override
  public final void putAll(Map<? extends K, ? extends V> from) {
    nonNull(from);
    table.mayMoveNodes();
    if (from instanceof HashMapModel && from != this) from.forEach(this::put);
    else putPairs(Primitives.pairsOf(from));
  }

  /** The keys differ, so their order does not matter. */
  @SuppressWarnings("unchecked")
  private void putPairs(Object[] pairs) {
    if (pairs == null) throw refuse("putAll of this kind of map");
    for (int i = 0; i < pairs.length; i += 2) {
      if (pairs[i] != null) put((K) pairs[i], (V) pairs[i + 1]);
    }
  }

  @Override
  public V remove(Object key) {
    V old = table.value(nameOf(key));
    table.remove(nameOf(key));
    return old;
  }

  @Override
  public void clear() { table.clear(); }

  @Override
  public boolean containsValue(Object wanted) {
    int before = table.layout();
    for (Iterator<V> all = table.iterator(Part.VALUE); all.hasNext(); ) {
      boolean isEqual = Objects.equals(wanted, all.next());
      refuseIfChanged(before, table.layout());
      if (isEqual) return true;
    }
    return false;
  }

  @Override
  public void forEach(BiConsumer<? super K, ? super V> action) { table.forEachPair(action); }

  /** The methods that take a function may enlarge the table first, which the JDK does not count as a modification. */
  private V valueAfterGrowth(K key) {
    int name = nameOf(key);
    table.mayMoveNodes();
    return table.value(name);
  }

  /** The first two arguments are from before the call of the function that gave the third. */
  private V unlessModified(int modCount, int layout, V result) {
    if (modCount != table.modCount()) throw new ConcurrentModificationException();
    refuseIfChanged(layout, table.layout());
    return result;
  }

  @Override
  public V computeIfAbsent(K key, Function<? super K, ? extends V> function) {
    nonNull(function);
    V old = valueAfterGrowth(key);
    if (old != null) return old;
    V value = unlessModified(table.modCount(), table.layout(), function.apply(key));
    if (value != null) put(key, value);
    return value;
  }

  @Override
  public V merge(K key, V given, BiFunction<? super V, ? super V, ? extends V> function) {
    nonNull(given);
    nonNull(function);
    V old = valueAfterGrowth(key);
    V value = old == null ? given : unlessModified(table.modCount(), table.layout(), function.apply(old, given));
    return putOrRemove(key, value);
  }

  @Override
  public V compute(K key, BiFunction<? super K, ? super V, ? extends V> function) {
    nonNull(function);
    V old = valueAfterGrowth(key);
    return putOrRemove(key, unlessModified(table.modCount(), table.layout(), function.apply(key, old)));
  }

  @Override
  public V computeIfPresent(K key, BiFunction<? super K, ? super V, ? extends V> function) {
    nonNull(function);
    V old = table.value(nameOf(key));
    if (old == null) return null;
    return putOrRemove(key, unlessModified(table.modCount(), table.layout(), function.apply(key, old)));
  }

  @Override
  public V replace(K key, V value) { return containsKey(key) ? put(key, value) : null; }

  private V putOrRemove(K key, V value) {
    if (value == null) remove(key);
    else put(key, value);
    return value;
  }

  @Override
  public Set<K> keySet() {
    if (keySet$ == null) keySet$ = new KeySet();
    return keySet$;
  }

  @Override
  public Collection<V> values() {
    if (valueView$ == null) valueView$ = new Values();
    return valueView$;
  }

  @Override
  public Set<Entry<K, V>> entrySet() {
    if (entrySet$ == null) entrySet$ = new EntrySet();
    return entrySet$;
  }

  @Replaces({"java.util.HashMap$KeySet", "java.util.LinkedHashMap$LinkedKeySet"})
  private final class KeySet extends AbstractSet<K> {
    @Override
    public int size() { return table.size(); }

    @Override
    public void clear() { table.clear(); }

    @Override
    public boolean contains(Object key) { return containsKey(key); }

    @Override
    public boolean remove(Object key) { return table.remove(nameOf(key)); }

    @Override
    public Iterator<K> iterator() { return table.iterator(Part.KEY); }

    @Override
    public void forEach(Consumer<? super K> action) { table.forEach(Part.KEY, action); }

    @Override
    public Object[] toArray() { return toArray(new Object[size()]); }

    @Override
    public <T> T[] toArray(T[] given) { return table.toArray(Part.KEY, given); }

    @Override
    public Spliterator<K> spliterator() { return table.spliterator(this, isLinked(), Spliterator.DISTINCT); }
  }

  @Replaces({"java.util.HashMap$Values", "java.util.LinkedHashMap$LinkedValues"})
  private final class Values extends AbstractCollection<V> {
    @Override
    public int size() { return table.size(); }

    @Override
    public void clear() { table.clear(); }

    @Override
    public boolean contains(Object value) { return containsValue(value); }

    @Override
    public Iterator<V> iterator() { return table.iterator(Part.VALUE); }

    @Override
    public void forEach(Consumer<? super V> action) { table.forEach(Part.VALUE, action); }

    @Override
    public Object[] toArray() { return toArray(new Object[size()]); }

    @Override
    public <T> T[] toArray(T[] given) { return table.toArray(Part.VALUE, given); }

    @Override
    public Spliterator<V> spliterator() { return table.spliterator(this, isLinked(), 0); }
  }

  @Replaces({"java.util.HashMap$EntrySet", "java.util.LinkedHashMap$LinkedEntrySet"})
  private final class EntrySet extends AbstractSet<Entry<K, V>> {
    @Override
    public int size() { return table.size(); }

    @Override
    public void clear() { table.clear(); }

    @Override
    public Iterator<Entry<K, V>> iterator() { return table.iterator(Part.ENTRY); }

    @Override
    public void forEach(Consumer<? super Entry<K, V>> action) { table.forEach(Part.ENTRY, action); }

    @Override
    public boolean contains(Object entry) { throw unmodelled(); }

    @Override
    public boolean remove(Object entry) { throw unmodelled(); }

    @Override
    public Spliterator<Entry<K, V>> spliterator() { return table.spliterator(this, isLinked(), Spliterator.DISTINCT); }
  }

  @Override
  public boolean remove(Object key, Object value) { throw unmodelled(); }

  @Override
  public boolean replace(K key, V old, V value) { throw unmodelled(); }

  @Override
  public void replaceAll(BiFunction<? super K, ? super V, ? extends V> function) { throw unmodelled(); }

  @Override
  public Object clone() { throw unmodelled(); }
}
