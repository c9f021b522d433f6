// SPDX-License-Identifier: Apache-2.0
import java.util.NoSuchElementException;

/** A bounded queue of numbers in a ring buffer. */
public class RingQueue {
  private final int[] cells;
  private int head;
  private int size;

  public RingQueue(int capacity) {
    if (capacity < 1 || capacity > 1000000) throw new IllegalArgumentException();
    cells = new int[capacity];
  }

  boolean valid() {
    return cells != null && cells.length <= 1000000 && 0 <= head && head < cells.length && 0 <= size && size <= cells.length;
  }

  // Mutated from here on.
  private int cell(int index) {
    return (head + index) % cells.length;
  }

  public boolean offer(int value) {
    if (size == cells.length) return false;
    cells[cell(size)] = value;
    size += 1;
    return true;
  }

  public int dequeue() {
    if (size == 0) throw new NoSuchElementException();
    int old = cells[head];
    head = cell(1);
    size -= 1;
    return old;
  }

  public int peek() {
    if (size == 0) return -1;
    return cells[head];
  }

  public void clear() {
    head = 0;
    size = 0;
  }

  public int size() {
    return size;
  }
}
