import java.util.NoSuchElementException;

public class RingBuffer {
  private final long[] cells;
  private int first, count;

  public RingBuffer(int capacity) {
    if (capacity < 1 || capacity > 4096) throw new IllegalArgumentException();
    cells = new long[capacity];
  }

  public int size() { return count; }

  public boolean offer(long x) {
    if (count == cells.length) return false;
    cells[(first + count++) % cells.length] = x;
    return true;
  }

  public long take() {
    if (count == 0) throw new NoSuchElementException();
    long x = cells[first];
    first = (first + 1) % cells.length;
    count--;
    return x;
  }

  boolean valid() {
    return cells != null && cells.length <= 4096 && first >= 0 && first < cells.length && count >= 0 && count <= cells.length;
  }
}
