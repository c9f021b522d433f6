// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

import static heapsum.models.Failures.nonNull;
import static heapsum.models.Failures.refuseIfChanged;
import static heapsum.models.Failures.sumOfSizes;
import static heapsum.models.Failures.unmodelled;
import static heapsum.models.Primitives.anyBoolean;
import static heapsum.models.Primitives.anyOrder;
import static heapsum.models.Primitives.assume;
import static heapsum.models.Primitives.cell;
import static heapsum.models.Primitives.clearMarks;
import static heapsum.models.Primitives.indexAt;
import static heapsum.models.Primitives.isMarked;
import static heapsum.models.Primitives.name;
import static heapsum.models.Primitives.refuse;
import static heapsum.models.Primitives.setCell;
import static heapsum.models.Primitives.setMark;

import java.util.Collection;
import java.util.ConcurrentModificationException;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The content of a hash table. The name of each key is marked, and indexes its cells.
 * An input may also have keys that are not plain, at indices that are no key's name. The JDK calls only the methods of
 * the key that it looks for, so they are harmless until one is looked for.
 */
final class Table<K, V> {
  /** What an iteration yields. */
  static final class Part {
    static final int KEY = 0;
    static final int VALUE = 1;
    static final int ENTRY = 2;

    private Part() {}
  }

  private static final int KEYS = 0;
  private static final int VALUES = 1;

  private int size;
  /** Counts the changes for which the JDK's iterators are sure to throw. */
  private int modCount$;
  /** Also counts the events at which the JDK may move or replace its nodes, and may not tell its iterators. */
  private int layout$;
  /** Marks the names for which an iteration has yielded an entry, and has that entry in its cells. */
  private Object yielded$;

  int size() {
    assume(size >= 0);
    return size;
  }

  int modCount() { return modCount$; }

  int layout() { return layout$; }

  void mayMoveNodes() { layout$++; }

  private void modified() {
    modCount$++;
    mayMoveNodes();
  }

  boolean has(int name) {
    boolean isPresent = isMarked(this, name);
    assume(!isPresent || size > 0);
    return isPresent;
  }

  private K key(int name) {
    K key = cell(this, KEYS, name);
    assume(!Keys.isPlain(key) || name(key) == name);
    return key;
  }

  /** Returns null for an absent key. */
  V value(int name) { return has(name) ? cell(this, VALUES, name) : null; }

  /** A key that is present stays the object that it is. */
  void put(int name, K key, V value) {
    if (!has(name)) {
      size = sumOfSizes(size(), 1);
      setMark(this, name, true);
      setCell(this, KEYS, name, key);
      modified();
    }
    setCell(this, VALUES, name, value);
  }

  boolean remove(int name) {
    if (!has(name)) return false;
    size--;
    setMark(this, name, false);
    if (yielded$ != null) setMark(yielded$, name, false);
    modified();
    return true;
  }

  void clear() {
    size = 0;
    clearMarks(this);
    if (yielded$ != null) clearMarks(yielded$);
    modified();
  }

  /** The JDK's forEach goes on after a change, and throws only at its end. */
  <T> void forEach(int part, Consumer<? super T> action) {
    nonNull(action);
    int before = layout$;
    for (Iterator<T> all = iterator(part); all.hasNext(); ) {
      action.accept(all.next());
      refuseIfChanged(before, layout$);
    }
  }

  void forEachPair(BiConsumer<? super K, ? super V> action) {
    nonNull(action);
    int before = layout$;
    for (Cursor<K> all = new Cursor<>(Part.KEY); all.hasNext(); ) {
      int name = all.nextName();
      action.accept(key(name), value(name));
      refuseIfChanged(before, layout$);
    }
  }

  /** Unlike a list, a table marks the end before it stores an element, which may fail. */
  <T> T[] toArray(int part, T[] given) {
    if (nonNull(given).length > size()) given[size()] = null;
    Elements<Object> all = new Elements<>();
    for (Iterator<Object> each = iterator(part); each.hasNext(); ) all.insert(all.count(), each.next());
    return all.toArray(given);
  }

  /** `distinct` is Spliterator.DISTINCT or 0. */
  <T> Spliterator<T> spliterator(Collection<T> view, boolean isLinked, int distinct) {
    if (isLinked) return Spliterators.spliterator(view, Spliterator.ORDERED | distinct);
    return new Traversal<>(view, this::layout, Spliterator.SIZED | distinct);
  }

  <T> Iterator<T> iterator(int part) { return new Cursor<>(part); }

  @Replaces({"java.util.HashMap$KeyIterator", "java.util.HashMap$ValueIterator", "java.util.HashMap$EntryIterator",
      "java.util.LinkedHashMap$LinkedKeyIterator", "java.util.LinkedHashMap$LinkedValueIterator",
      "java.util.LinkedHashMap$LinkedEntryIterator"})
  private final class Cursor<T> implements Iterator<T> {
    private final int part;
    private final int order = anyOrder(Table.this);
    private final int count = size();
    private int position;
    private boolean mayRemove;
    private int expectedModCount = modCount$;
    private int expectedLayout = layout$;

    Cursor(int part) {
      this.part = part;
      if (part == Part.ENTRY && yielded$ == null) yielded$ = new Object();
    }

    private void checkUnmodified() {
      if (modCount$ != expectedModCount) throw new ConcurrentModificationException();
      if (layout$ != expectedLayout) throw refuse("an iterator of a table whose nodes may have moved");
    }

    /** The JDK's iterators look ahead, so a change of the table does not change this. */
    @Override
    public boolean hasNext() { return position < count; }

    int nextName() {
      checkUnmodified();
      if (!hasNext()) throw new NoSuchElementException();
      int name = indexAt(order, position++);
      assume(has(name));
      mayRemove = true;
      return name;
    }

    @Override
    @SuppressWarnings("unchecked")
    public T next() {
      int name = nextName();
      return (T) (part == Part.KEY ? key(name) : part == Part.VALUE ? value(name) : entry(name));
    }

    @Override
    public void remove() {
      if (!mayRemove) throw new IllegalStateException();
      checkUnmodified();
      Table.this.remove(Keys.nameOf(key(indexAt(order, position - 1))));
      mayRemove = false;
      expectedModCount = modCount$;
      expectedLayout = layout$;
    }
  }

  /** The JDK yields its node, which is the same as before unless it has been replaced. */
  private Node entry(int name) {
    Node node = isMarked(yielded$, name) ? cell(yielded$, 0, name) : null;
    if (node == null || node.validAt != layout$ && anyBoolean()) node = new Node(name);
    node.validAt = layout$;
    setMark(yielded$, name, true);
    setCell(yielded$, 0, name, node);
    return node;
  }

  @Replaces({"java.util.HashMap$Node", "java.util.HashMap$TreeNode", "java.util.LinkedHashMap$Entry"})
  private final class Node implements Map.Entry<K, V> {
    private final int name;
    private final K key;
    private int validAt;

    Node(int name) {
      this.name = name;
      key = key(name);
    }

    @Override
    public K getKey() { return key; }

    @Override
    public V getValue() {
      if (validAt != layout$) throw refuse("an entry of a table that has changed");
      return value(name);
    }

    @Override
    public V setValue(V value) {
      V old = getValue();
      put(name, key, value);
      return old;
    }

    @Override
    public int hashCode() { return Objects.hashCode(key) ^ Objects.hashCode(getValue()); }

    @Override
    public boolean equals(Object other) { throw unmodelled(); }

    @Override
    public String toString() { throw unmodelled(); }
  }
}
