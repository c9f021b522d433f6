// SPDX-License-Identifier: Apache-2.0
import java.util.EmptyStackException;

/** A generic stack in an array that grows. It refuses null. */
public class ArrayStack<T> {
  private Object[] cells = new Object[1];
  private int size;

  boolean valid() {
    return cells != null && 0 <= size && size <= cells.length;
  }

  // Mutated from here on.
  public void push(T value) {
    if (value == null) throw new IllegalArgumentException();
    if (size == cells.length) grow();
    cells[size] = value;
    size += 1;
  }

  private void grow() {
    Object[] more = new Object[2 * size + 1];
    System.arraycopy(cells, 0, more, 0, size);
    cells = more;
  }

  @SuppressWarnings("unchecked")
  public T pop() {
    if (size == 0) throw new EmptyStackException();
    size -= 1;
    T old = (T) cells[size];
    cells[size] = null;
    return old;
  }

  @SuppressWarnings("unchecked")
  public T peek() {
    if (size == 0) return null;
    return (T) cells[size - 1];
  }

  public boolean contains(T value) {
    if (value == null) throw new IllegalArgumentException();
    int i = 0;
    while (i < size) {
      if (value.equals(cells[i])) return true;
      i += 1;
    }
    return false;
  }

  public boolean isEmpty() {
    return size == 0;
  }
}
