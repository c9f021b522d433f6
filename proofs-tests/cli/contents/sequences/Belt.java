// SPDX-License-Identifier: Apache-2.0
import java.util.NoSuchElementException;

/** A bounded queue in a ring buffer. */
public class Belt {
  private final long[] cells;
  private int head, tail, count;

  public Belt(int capacity) {
    if (capacity < 1 || capacity > 1 << 20) throw new IllegalArgumentException("capacity");
    cells = new long[capacity];
  }

  boolean valid() {
    return cells != null && cells.length <= 1 << 20 && 0 <= head && head < cells.length && 0 <= count && count <= cells.length
        && tail == (head + count) % cells.length;
  }

  public boolean offer(long value) {
    if (count == cells.length) return false;
    cells[tail] = value;
    tail = (tail + 1) % cells.length;
    count++;
    return true;
  }

  public long dequeue() throws NoSuchElementException {
    if (count == 0) throw new NoSuchElementException();
    long value = cells[head];
    head = (head + 1) % cells.length;
    count--;
    return value;
  }

  public long peek() throws NoSuchElementException {
    if (count == 0) throw new NoSuchElementException();
    return cells[head];
  }

  public boolean contains(long value) {
    for (int i = 0; i < count; i++) if (cells[(head + i) % cells.length] == value) return true;
    return false;
  }

  public int size() { return count; }
}
