import java.util.NoSuchElementException;

public class RingBuffer<E> {
  private final Object[] cells;
  private int head, count;

  public RingBuffer(int capacity) {
    if (capacity < 1 || capacity > 1_000_000) throw new IllegalArgumentException("capacity");
    cells = new Object[capacity];
  }

  public int size() {
    return count;
  }

  public boolean offer(E item) {
    if (item == null || count == cells.length) return false;
    cells[(head + count) % cells.length] = item;
    count++;
    return true;
  }

  @SuppressWarnings("unchecked")
  public E take() {
    if (count == 0) throw new NoSuchElementException();
    E item = (E) cells[head];
    cells[head] = null;
    head = (head + 1) % cells.length;
    count--;
    return item;
  }

  boolean repOK() {
    if (cells.length > 1_000_000 || head < 0 || head >= cells.length) return false;
    if (count < 0 || count > cells.length) return false;
    for (int i = 0; i < count; i++)
      if (cells[(head + i) % cells.length] == null) return false;
    return true;
  }
}
