// SPDX-License-Identifier: Apache-2.0
/** A bounded queue in a ring buffer. */
public class Turns {
  private final long[] cells = new long[4];
  private int head, count;

  boolean repOK() { return cells != null && cells.length <= 1024 && 0 <= head && head < cells.length && 0 <= count && count <= cells.length; }

  public boolean offer(long x) {
    if (count == cells.length) return false;
    cells[(head + count) % cells.length] = x;
    count++;
    return true;
  }

  public long poll() {
    if (count == 0) throw new IllegalStateException();
    long x = cells[head];
    head = (head + 1) % cells.length;
    count--;
    return x;
  }
}
