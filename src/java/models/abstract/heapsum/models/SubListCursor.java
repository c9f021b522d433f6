// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

import static heapsum.models.Failures.unmodelled;
import static heapsum.models.Primitives.refuse;

import java.util.List;
import java.util.ListIterator;
import java.util.NoSuchElementException;
import java.util.function.Consumer;

/** Reads a sublist of an ArrayList forwards. The sublist's size never changes, and throws after a modification. */
@Replaces("java.util.ArrayList$SubList$1")
final class SubListCursor<E> implements ListIterator<E> {
  private final List<E> list;
  private final int count;
  private int next;
  private boolean isConstructed$;

  SubListCursor(List<E> list) {
    this.list = list;
    count = list.size();
    isConstructed$ = true;
  }

  @Override
  public int nextIndex() {
    if (!isConstructed$) throw refuse("an iterator of the input");
    return next;
  }

  @Override
  public boolean hasNext() { return nextIndex() < count; }

  @Override
  public E next() {
    if (nextIndex() >= list.size()) throw new NoSuchElementException();
    return list.get(next++);
  }

  @Override
  public boolean hasPrevious() { throw unmodelled(); }

  @Override
  public E previous() { throw unmodelled(); }

  @Override
  public int previousIndex() { throw unmodelled(); }

  @Override
  public void remove() { throw unmodelled(); }

  @Override
  public void set(E element) { throw unmodelled(); }

  @Override
  public void add(E element) { throw unmodelled(); }

  @Override
  public void forEachRemaining(Consumer<? super E> action) { throw unmodelled(); }
}
