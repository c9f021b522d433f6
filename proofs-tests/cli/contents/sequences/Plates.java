// SPDX-License-Identifier: Apache-2.0
import java.util.Arrays;
import java.util.NoSuchElementException;

/** A generic stack in an array that grows. */
public class Plates<T> {
  private Object[] cells = new Object[4];
  private int size;

  boolean valid() {
    return cells != null && cells.length > 0 && 0 <= size && size <= cells.length;
  }

  public void push(T item) {
    if (size == cells.length) cells = Arrays.copyOf(cells, 2 * size);
    cells[size++] = item;
  }

  @SuppressWarnings("unchecked")
  public T pop() {
    if (size == 0) throw new NoSuchElementException();
    T item = (T) cells[--size];
    cells[size] = null;
    return item;
  }

  @SuppressWarnings("unchecked")
  public T peek() {
    if (isEmpty()) return null;
    return (T) cells[size - 1];
  }

  public boolean contains(T item) {
    for (int i = 0; i < size; i++)
      if (item == null ? cells[i] == null : item.equals(cells[i])) return true;
    return false;
  }

  public void clear() {
    Arrays.fill(cells, null);
    size = 0;
  }

  public int size() { return size; }

  public boolean isEmpty() { return size == 0; }
}
