// SPDX-License-Identifier: Apache-2.0
import java.util.NoSuchElementException;

/** The method refuses a full buffer in place of an empty one. */
public class Free {
  private final int[] cells;
  private int free;

  public Free(int capacity) {
    cells = new int[Math.max(1, Math.min(capacity, 8))];
    free = cells.length;
  }

  public void add(int x) {
    if (free > 0) cells[--free] = x;
  }

  public int oldest() {
    if (free == 0) throw new NoSuchElementException();
    return cells[cells.length - 1];
  }

  public boolean repOK() {
    return cells != null && cells.length > 0 && free >= 0 && free <= cells.length;
  }
}
