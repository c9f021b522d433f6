// SPDX-License-Identifier: Apache-2.0
/** A ring buffer with two indices and a spare cell. */
public class Chute<T> {
  private final Object[] cells = new Object[8];
  private int read, write;

  boolean valid() {
    return cells != null && 0 <= read && read < cells.length && 0 <= write && write < cells.length;
  }

  private int after(int index) { return index + 1 == cells.length ? 0 : index + 1; }

  public boolean offer(T item) {
    if (item == null) throw new NullPointerException();
    if (after(write) == read) return false;
    cells[write] = item;
    write = after(write);
    return true;
  }

  @SuppressWarnings("unchecked")
  public T poll() {
    if (read == write) return null;
    T item = (T) cells[read];
    cells[read] = null;
    read = after(read);
    return item;
  }

  public int size() { return write >= read ? write - read : cells.length - read + write; }

  public boolean isEmpty() { return read == write; }
}
