// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

import static heapsum.models.Failures.nonNull;
import static heapsum.models.Failures.unmodelled;
import static heapsum.models.Primitives.assume;
import static heapsum.models.Primitives.refuse;

import java.io.Serializable;
import java.util.AbstractCollection;
import java.util.Collection;
import java.util.Deque;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Spliterator;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** An ArrayDeque without a capacity. The JDK's iterators notice only some changes, so these refuse after any. */
@Replaces("java.util.ArrayDeque")
@SuppressWarnings("serial")
public final class ArrayDequeModel<E> extends AbstractCollection<E> implements Deque<E>, Cloneable, Serializable {
  private final Elements<E> elements = new Elements<>();

  public ArrayDequeModel() {}

  public ArrayDequeModel(int capacity) {}

  /** Each write checks this. */
  private static <E> E present(E element) {
    assume(element != null);
    return element;
  }

  private int existing(int index) {
    if (isEmpty()) throw new NoSuchElementException();
    return index;
  }

  private boolean removeIfFound(int index) {
    if (index >= 0) elements.remove(index);
    return index >= 0;
  }

  @Override
  public int size() { return elements.count(); }

  @Override
  public boolean isEmpty() { return size() == 0; }

  @Override
  public void addFirst(E element) { elements.insert(0, nonNull(element)); }

  @Override
  public void addLast(E element) { elements.insert(size(), nonNull(element)); }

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
  public E getFirst() { return present(elements.get(existing(0))); }

  @Override
  public E getLast() { return present(elements.get(existing(size() - 1))); }

  @Override
  public E element() { return getFirst(); }

  @Override
  public E peekFirst() { return isEmpty() ? null : getFirst(); }

  @Override
  public E peekLast() { return isEmpty() ? null : getLast(); }

  @Override
  public E peek() { return peekFirst(); }

  @Override
  public E removeFirst() { return present(elements.remove(existing(0))); }

  @Override
  public E removeLast() { return present(elements.remove(existing(size() - 1))); }

  @Override
  public E remove() { return removeFirst(); }

  @Override
  public E pop() { return removeFirst(); }

  @Override
  public E pollFirst() { return isEmpty() ? null : removeFirst(); }

  @Override
  public E pollLast() { return isEmpty() ? null : removeLast(); }

  @Override
  public E poll() { return pollFirst(); }

  @Override
  public boolean contains(Object element) { return element != null && elements.indexOf(element) >= 0; }

  @Override
  public boolean remove(Object element) { return element != null && removeIfFound(elements.indexOf(element)); }

  @Override
  public boolean removeFirstOccurrence(Object element) { return remove(element); }

  @Override
  public boolean removeLastOccurrence(Object element) {
    return element != null && removeIfFound(elements.lastIndexOf(element));
  }

  @Override
  public void clear() { elements.clear(); }

  @Override
  public Object[] toArray() { return elements.toArray(); }

  @Override
  public Iterator<E> iterator() { return new Cursor(); }

  @Replaces("java.util.ArrayDeque$DeqIterator")
  private final class Cursor implements Iterator<E> {
    private final int count = size();
    private final int expected = elements.writes();
    private int next;

    @Override
    public boolean hasNext() { return next < count; }

    @Override
    public E next() {
      if (!hasNext()) throw new NoSuchElementException();
      if (expected != elements.writes()) throw refuse("an iterator of a deque that has changed");
      return present(elements.get(next++));
    }

    @Override
    public void remove() { throw unmodelled(); }

    @Override
    public void forEachRemaining(Consumer<? super E> action) { throw unmodelled(); }
  }

  @Override
  public <T> T[] toArray(T[] given) { throw unmodelled(); }

  @Override
  public boolean addAll(Collection<? extends E> from) { throw unmodelled(); }

  @Override
  public boolean removeAll(Collection<?> other) { throw unmodelled(); }

  @Override
  public boolean retainAll(Collection<?> other) { throw unmodelled(); }

  @Override
  public boolean removeIf(Predicate<? super E> filter) { throw unmodelled(); }

  @Override
  public void forEach(Consumer<? super E> action) { throw unmodelled(); }

  @Override
  public Iterator<E> descendingIterator() { throw unmodelled(); }

  @Override
  public Spliterator<E> spliterator() { throw unmodelled(); }

  @Override
  public ArrayDequeModel<E> clone() { throw unmodelled(); }
}
