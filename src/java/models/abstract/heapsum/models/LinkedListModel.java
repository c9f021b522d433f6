// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

import static heapsum.models.Failures.checkListIndex;
import static heapsum.models.Failures.nonNull;
import static heapsum.models.Failures.refuseIfChanged;
import static heapsum.models.Failures.unmodelled;

import java.io.Serializable;
import java.util.AbstractSequentialList;
import java.util.Collection;
import java.util.ConcurrentModificationException;
import java.util.Deque;
import java.util.Iterator;
import java.util.ListIterator;
import java.util.NoSuchElementException;
import java.util.Spliterator;
import java.util.function.Consumer;

/** A LinkedList without nodes. It counts modifications exactly as the JDK does. */
@Replaces("java.util.LinkedList")
@SuppressWarnings("serial")
public final class LinkedListModel<E> extends AbstractSequentialList<E> implements Deque<E>, Cloneable, Serializable {
  private final Elements<E> elements = new Elements<>();

  public LinkedListModel() {}

  public LinkedListModel(Collection<? extends E> from) { addAll(from); }

  @Override
  public int size() { return elements.count(); }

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
  public void add(int index, E element) {
    checkListIndex(index, size());
    modCount++;
    elements.insert(index, element);
  }

  @Override
  public boolean addAll(Collection<? extends E> from) { return addAll(size(), from); }

  @Override
  public boolean addAll(int index, Collection<? extends E> from) {
    checkListIndex(index, size());
    int before = modCount;
    Object[] added = nonNull(from).toArray();
    refuseIfChanged(before, modCount);
    if (nonNull(added).length == 0) return false;
    modCount++;
    elements.insertAll(index, added);
    return true;
  }

  @Override
  public E remove(int index) {
    checkListIndex(index, size() - 1);
    modCount++;
    return elements.remove(index);
  }

  private boolean removeIfFound(int index) {
    if (index >= 0) remove(index);
    return index >= 0;
  }

  @Override
  public boolean remove(Object element) { return removeIfFound(indexOf(element)); }

  @Override
  public boolean removeFirstOccurrence(Object element) { return remove(element); }

  @Override
  public boolean removeLastOccurrence(Object element) { return removeIfFound(lastIndexOf(element)); }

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

  // The two ends.

  private int existing(int index) {
    if (size() == 0) throw new NoSuchElementException();
    return index;
  }

  @Override
  public void addFirst(E element) { add(0, element); }

  @Override
  public void addLast(E element) { add(size(), element); }

  @Override
  public void push(E element) { addFirst(element); }

  @Override
  public boolean add(E element) {
    addLast(element);
    return true;
  }

  @Override
  public boolean offerFirst(E element) {
    addFirst(element);
    return true;
  }

  @Override
  public boolean offerLast(E element) { return add(element); }

  @Override
  public boolean offer(E element) { return add(element); }

  @Override
  public E getFirst() { return get(existing(0)); }

  @Override
  public E getLast() { return get(existing(size() - 1)); }

  @Override
  public E element() { return getFirst(); }

  @Override
  public E peekFirst() { return size() == 0 ? null : getFirst(); }

  @Override
  public E peekLast() { return size() == 0 ? null : getLast(); }

  @Override
  public E peek() { return peekFirst(); }

  @Override
  public E removeFirst() { return remove(existing(0)); }

  @Override
  public E removeLast() { return remove(existing(size() - 1)); }

  @Override
  public E remove() { return removeFirst(); }

  @Override
  public E pop() { return removeFirst(); }

  @Override
  public E pollFirst() { return size() == 0 ? null : removeFirst(); }

  @Override
  public E pollLast() { return size() == 0 ? null : removeLast(); }

  @Override
  public E poll() { return pollFirst(); }

  @Override
  public ListIterator<E> listIterator(int index) {
    checkListIndex(index, size());
    return new Cursor(index);
  }

  @Replaces("java.util.LinkedList$ListItr")
  private final class Cursor implements ListIterator<E> {
    private static final int NONE = -1;

    private int next;
    private int returned = NONE;
    private int expected = modCount;

    Cursor(int next) { this.next = next; }

    private void checkUnmodified() {
      if (modCount != expected) throw new ConcurrentModificationException();
    }

    @Override
    public boolean hasNext() { return next < size(); }

    @Override
    public boolean hasPrevious() { return next > 0; }

    @Override
    public int nextIndex() { return next; }

    @Override
    public int previousIndex() { return next - 1; }

    @Override
    public E next() {
      checkUnmodified();
      if (!hasNext()) throw new NoSuchElementException();
      returned = next++;
      return elements.get(returned);
    }

    @Override
    public E previous() {
      checkUnmodified();
      if (!hasPrevious()) throw new NoSuchElementException();
      returned = --next;
      return elements.get(returned);
    }

    @Override
    public void remove() {
      checkUnmodified();
      if (returned == NONE) throw new IllegalStateException();
      LinkedListModel.this.remove(returned);
      next = returned;
      returned = NONE;
      expected = modCount;
    }

    @Override
    public void set(E element) {
      if (returned == NONE) throw new IllegalStateException();
      checkUnmodified();
      elements.set(returned, element);
    }

    @Override
    public void add(E element) {
      checkUnmodified();
      LinkedListModel.this.add(next++, element);
      returned = NONE;
      expected = modCount;
    }

    @Override
    public void forEachRemaining(Consumer<? super E> action) { throw unmodelled(); }
  }

  @Override
  public Iterator<E> descendingIterator() { throw unmodelled(); }

  @Override
  public Spliterator<E> spliterator() { return elements.spliterator(this); }

  @Override
  public Object clone() { throw unmodelled(); }
}
