// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

import static heapsum.models.Failures.nonNull;
import static heapsum.models.Failures.unmodelled;
import static heapsum.models.Keys.nameOf;
import static heapsum.models.Primitives.anyString;

import heapsum.models.Table.Part;
import java.io.Serializable;
import java.util.AbstractSet;
import java.util.Collection;
import java.util.Iterator;
import java.util.Spliterator;

/** A HashSet with plain elements, in any order. */
@Replaces("java.util.HashSet")
@SuppressWarnings("serial")
public sealed class HashSetModel<E> extends AbstractSet<E> implements Cloneable, Serializable
    permits LinkedHashSetModel {
  final Table<E, Void> table = new Table<>();

  public HashSetModel() {}

  public HashSetModel(int capacity) {
    if (capacity < 0) throw new IllegalArgumentException(anyString());
  }

  /** The JDK asks for the size first. */
  public HashSetModel(Collection<? extends E> from) {
    nonNull(from).size();
    addAll(from);
  }

  @Override
  public int size() { return table.size(); }

  @Override
  public boolean isEmpty() { return size() == 0; }

  @Override
  public boolean contains(Object element) { return table.has(nameOf(element)); }

  @Override
  public boolean add(E element) {
    boolean isNew = !contains(element);
    table.put(nameOf(element), element, null);
    return isNew;
  }

  @Override
  public boolean remove(Object element) { return table.remove(nameOf(element)); }

  @Override
  public void clear() { table.clear(); }

  @Override
  public Iterator<E> iterator() { return table.iterator(Part.KEY); }

  @Override
  public Object[] toArray() { return toArray(new Object[size()]); }

  /** A Javalite model of Set.copyOf calls this. */
  Object[] toUnorderedArray() { return toArray(); }

  @Override
  public <T> T[] toArray(T[] given) { return table.toArray(Part.KEY, given); }

  @Override
  public Spliterator<E> spliterator() { return table.spliterator(this, false, Spliterator.DISTINCT); }

  @Override
  public Object clone() { throw unmodelled(); }
}
