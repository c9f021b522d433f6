// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

import static heapsum.models.Failures.checkListIndex;
import static heapsum.models.Failures.nonNull;
import static heapsum.models.Failures.refuseIfChanged;
import static heapsum.models.Failures.unmodelled;
import static heapsum.models.Primitives.anyString;
import static heapsum.models.Primitives.refuse;

import java.io.Serializable;
import java.util.AbstractList;
import java.util.Collection;
import java.util.Comparator;
import java.util.ConcurrentModificationException;
import java.util.Iterator;
import java.util.List;
import java.util.ListIterator;
import java.util.NoSuchElementException;
import java.util.RandomAccess;
import java.util.Spliterator;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** An ArrayList without a capacity. It counts modifications exactly as the JDK does. */
@Replaces("java.util.ArrayList")
@SuppressWarnings("serial")
public final class ArrayListModel<E> extends AbstractList<E> implements RandomAccess, Cloneable, Serializable {
  private final Elements<E> elements = new Elements<>();

  public ArrayListModel() {}

  public ArrayListModel(int capacity) {
    if (capacity < 0) throw new IllegalArgumentException(anyString());
  }

  public ArrayListModel(Collection<? extends E> from) {
    if (from instanceof ArrayListModel<? extends E> list) elements.assign(list.elements);
    else elements.insertAll(0, nonNull(nonNull(from).toArray()));
  }

  @Override
  public int size() { return elements.count(); }

  @Override
  public boolean isEmpty() { return size() == 0; }

  @Override
  public E get(int index) {
    checkListIndex(index, size() - 1);
    return elements.get(index);
  }

  @Override
  public E set(int index, E element) {
    checkListIndex(index, size() - 1);
    return elements.set(index, element);
  }

  @Override
  public boolean add(E element) {
    add(size(), element);
    return true;
  }

  @Override
  public void add(int index, E element) {
    checkListIndex(index, size());
    modCount++;
    elements.insert(index, element);
  }

  @Override
  public boolean addAll(Collection<? extends E> from) {
    Object[] added = nonNull(from).toArray();
    modCount++;
    elements.insertAll(size(), nonNull(added));
    return added.length > 0;
  }

  @Override
  public E remove(int index) {
    checkListIndex(index, size() - 1);
    modCount++;
    return elements.remove(index);
  }

  @Override
  public boolean remove(Object element) {
    int index = indexOf(element);
    if (index >= 0) remove(index);
    return index >= 0;
  }

  @Override
  public void clear() {
    modCount++;
    elements.clear();
  }

  @Override
  public boolean contains(Object element) { return indexOf(element) >= 0; }

  @Override
  public int indexOf(Object element) { return elements.indexOf(element); }

  @Override
  public int lastIndexOf(Object element) { return elements.lastIndexOf(element); }

  @Override
  public Object[] toArray() { return elements.toArray(); }

  @Override
  public <T> T[] toArray(T[] given) { return elements.toArray(given); }

  private void checkUnmodified(int expected) {
    if (modCount != expected) throw new ConcurrentModificationException();
  }

  @Override
  public void forEach(Consumer<? super E> action) {
    nonNull(action);
    int expected = modCount;
    for (int i = 0; modCount == expected && i < size(); i++) action.accept(elements.get(i));
    checkUnmodified(expected);
  }

  /** The JDK asks about all elements before it removes one. */
  @Override
  public boolean removeIf(Predicate<? super E> filter) {
    nonNull(filter);
    int before = elements.writes();
    Elements<E> kept = new Elements<>();
    for (int i = 0; i < size(); i++) {
      if (!filter.test(elements.get(i))) kept.insert(kept.count(), elements.get(i));
      refuseIfChanged(before, elements.writes());
    }
    boolean isShorter = kept.count() < size();
    if (isShorter) modCount++;
    // Even if nothing is removed, only the copy is known to have passed the filter.
    elements.assign(kept);
    return isShorter;
  }

  /** The JDK moves elements between its calls of contains, so these must neither throw nor run code of the user. */
  private boolean isIn(Collection<?> other, E element) {
    boolean isKnown = other instanceof HashSetModel || other instanceof ArrayListModel
        || other instanceof LinkedListModel;
    if (isKnown && other != this && Keys.isPlain(element)) return other.contains(element);
    throw refuse("removeAll or retainAll with this kind of collection or element");
  }

  /** The JDK counts each removed element as a modification. */
  private boolean keepOnly(Collection<?> other, boolean isMember) {
    nonNull(other);
    Elements<E> kept = new Elements<>();
    for (int i = 0; i < size(); i++) {
      if (isIn(other, elements.get(i)) == isMember) kept.insert(kept.count(), elements.get(i));
    }
    int removed = size() - kept.count();
    modCount += removed;
    elements.assign(kept);
    return removed > 0;
  }

  @Override
  public boolean removeAll(Collection<?> other) { return keepOnly(other, false); }

  @Override
  public boolean retainAll(Collection<?> other) { return keepOnly(other, true); }

  @Override
  public void replaceAll(UnaryOperator<E> operator) {
    nonNull(operator);
    for (int i = 0; i < size(); i++) {
      int before = elements.writes();
      E replacement = operator.apply(elements.get(i));
      refuseIfChanged(before, elements.writes());
      elements.set(i, replacement);
    }
    modCount++;
  }

  @Override
  public void sort(Comparator<? super E> order) {
    boolean isNatural = order == null || order == (Object) Comparator.naturalOrder();
    if (!isNatural && size() > 1) throw refuse("a sort with a comparator");
    elements.sortNaturally();
    modCount++;
  }

  @Override
  public int hashCode() {
    int before = elements.writes();
    int hash = 1;
    for (int i = 0; i < size(); i++) {
      E element = elements.get(i);
      hash = 31 * hash + (element == null ? 0 : element.hashCode());
      refuseIfChanged(before, elements.writes());
    }
    return hash;
  }

  @Override
  public boolean equals(Object other) {
    if (other != this && other instanceof List) throw refuse("a comparison of two lists");
    return other == this;
  }

  @Override
  public Iterator<E> iterator() { return new Cursor(); }

  @Replaces("java.util.ArrayList$Itr")
  private final class Cursor implements Iterator<E> {
    private int next;
    private boolean mayRemove;
    private int expected = modCount;

    @Override
    public boolean hasNext() { return next != size(); }

    @Override
    public E next() {
      checkUnmodified(expected);
      if (next >= size()) throw new NoSuchElementException();
      mayRemove = true;
      return elements.get(next++);
    }

    @Override
    public void remove() {
      if (!mayRemove) throw new IllegalStateException();
      checkUnmodified(expected);
      ArrayListModel.this.remove(--next);
      mayRemove = false;
      expected = modCount;
    }

    @Override
    public void forEachRemaining(Consumer<? super E> action) { throw unmodelled(); }
  }

  @Override
  public boolean addAll(int index, Collection<? extends E> from) { throw unmodelled(); }

  @Override
  public ListIterator<E> listIterator() { throw unmodelled(); }

  @Override
  public ListIterator<E> listIterator(int index) { throw unmodelled(); }

  @Override
  public List<E> subList(int begin, int end) {
    if (begin < 0 || end > size()) throw new IndexOutOfBoundsException(anyString());
    if (begin > end) throw new IllegalArgumentException(anyString());
    return new SubList(begin, end - begin);
  }

  @Replaces("java.util.ArrayList$SubList")
  private final class SubList extends AbstractList<E> implements RandomAccess {
    private final int first;
    private final int count;
    private final int expected = ArrayListModel.this.modCount;

    SubList(int first, int count) {
      this.first = first;
      this.count = count;
    }

    @Override
    public int size() {
      checkUnmodified(expected);
      return count;
    }

    @Override
    public E get(int index) {
      checkListIndex(index, count - 1);
      checkUnmodified(expected);
      return elements.get(first + index);
    }

    @Override
    public Object[] toArray() {
      Object[] all = new Object[size()];
      for (int i = 0; i < all.length; i++) all[i] = elements.get(first + i);
      return all;
    }

    @Override
    public Iterator<E> iterator() { return new SubListCursor<>(this); }

    @Override
    public E set(int index, E element) { throw unmodelled(); }

    @Override
    public void add(int index, E element) { throw unmodelled(); }

    @Override
    public E remove(int index) { throw unmodelled(); }

    @Override
    public boolean addAll(Collection<? extends E> from) { throw unmodelled(); }

    @Override
    public boolean addAll(int index, Collection<? extends E> from) { throw unmodelled(); }

    @Override
    public void replaceAll(UnaryOperator<E> operator) { throw unmodelled(); }

    @Override
    public boolean removeAll(Collection<?> other) { throw unmodelled(); }

    @Override
    public boolean retainAll(Collection<?> other) { throw unmodelled(); }

    @Override
    public boolean removeIf(Predicate<? super E> filter) { throw unmodelled(); }

    @Override
    public <T> T[] toArray(T[] given) { throw unmodelled(); }

    @Override
    public boolean equals(Object other) { throw unmodelled(); }

    @Override
    public int hashCode() { throw unmodelled(); }

    @Override
    public int indexOf(Object element) { throw unmodelled(); }

    @Override
    public int lastIndexOf(Object element) { throw unmodelled(); }

    @Override
    public boolean contains(Object element) { throw unmodelled(); }

    @Override
    public ListIterator<E> listIterator(int index) { throw unmodelled(); }

    @Override
    public List<E> subList(int begin, int end) { throw unmodelled(); }

    @Override
    public Spliterator<E> spliterator() { throw unmodelled(); }
  }

  @Override
  public Spliterator<E> spliterator() { return elements.spliterator(this); }

  @Override
  public Object clone() { throw unmodelled(); }
}
