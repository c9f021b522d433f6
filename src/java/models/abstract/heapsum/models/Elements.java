// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

import static heapsum.models.Failures.messageOfTheJvm;
import static heapsum.models.Failures.nonNull;
import static heapsum.models.Failures.sumOfSizes;
import static heapsum.models.Primitives.assume;
import static heapsum.models.Primitives.cell;
import static heapsum.models.Primitives.copyCells;
import static heapsum.models.Primitives.refuse;
import static heapsum.models.Primitives.setCell;

import java.util.Arrays;
import java.util.List;
import java.util.Spliterator;

/** The content of a list: a count, and that many cells. The callers check the indices. */
final class Elements<E> {
  private int count;
  /** Counts all changes, also those of one element. */
  private int writes$;

  int count() {
    assume(count >= 0);
    return count;
  }

  int writes() { return writes$; }

  E get(int index) { return cell(this, 0, index); }

  E set(int index, E element) {
    E old = get(index);
    setCell(this, 0, index, element);
    writes$++;
    return old;
  }

  private void makeRoom(int index, int more) {
    int before = count();
    count = sumOfSizes(before, more);
    if (index < before) copyCells(this, index, this, index + more, before - index);
    writes$++;
  }

  void insert(int index, E element) {
    makeRoom(index, 1);
    setCell(this, 0, index, element);
  }

  void insertAll(int index, Object[] elements) {
    makeRoom(index, elements.length);
    for (int i = 0; i < elements.length; i++) setCell(this, 0, index + i, elements[i]);
  }

  E remove(int index) {
    E old = get(index);
    copyCells(this, index + 1, this, index, count() - index - 1);
    count--;
    writes$++;
    return old;
  }

  void assign(Elements<? extends E> other) {
    count = other.count();
    copyCells(other, 0, this, 0, count);
    writes$++;
  }

  void clear() {
    count = 0;
    writes$++;
  }

  /** Calls equals where the JDK's lists do. */
  private boolean matches(Object wanted, int index) {
    int before = writes$;
    boolean isEqual = wanted == null ? get(index) == null : wanted.equals(get(index));
    Failures.refuseIfChanged(before, writes$);
    return isEqual;
  }

  int indexOf(Object wanted) {
    for (int i = 0; i < count(); i++) {
      if (matches(wanted, i)) return i;
    }
    return -1;
  }

  int lastIndexOf(Object wanted) {
    for (int i = count() - 1; i >= 0; i--) {
      if (matches(wanted, i)) return i;
    }
    return -1;
  }

  /** A stable sort by a total order has only one result. */
  @SuppressWarnings("unchecked")
  void sortNaturally() {
    for (int i = 1; i < count(); i++) {
      for (int j = i; j > 0; j--) {
        E left = get(j - 1);
        E right = get(j);
        if (!Keys.areOrdered(left, right)) throw refuse("a sort of other elements than strings or boxes of one class");
        if (((Comparable<E>) left).compareTo(right) <= 0) break;
        setCell(this, 0, j - 1, right);
        setCell(this, 0, j, left);
      }
    }
    writes$++;
  }

  Spliterator<E> spliterator(List<E> list) {
    return new Traversal<>(list, this::writes, Spliterator.ORDERED | Spliterator.SIZED | Spliterator.SUBSIZED);
  }

  Object[] toArray() { return toArray(new Object[count()]); }

  <T> T[] toArray(T[] given) {
    T[] result = nonNull(given).length < count() ? Arrays.copyOf(given, count()) : given;
    Object[] slots = result;
    try {
      for (int i = 0; i < count(); i++) slots[i] = get(i);
    } catch (ArrayStoreException e) {
      throw new ArrayStoreException(messageOfTheJvm());
    }
    if (result.length > count()) result[count()] = null;
    return result;
  }
}
