// SPDX-License-Identifier: Apache-2.0
/** A bounded queue of numbers: first in, first out. */
public class TaskQueue {
  private final int[] cells = new int[8];
  private int size;

  boolean repOK() { return cells != null && 0 <= size && size <= cells.length; }

  public boolean add(int task) {
    if (size == cells.length) return false;
    cells[size++] = task;
    return true;
  }

  public int remove() {
    if (size == 0) return -1;
    int task = cells[0];
    System.arraycopy(cells, 1, cells, 0, --size);
    return task;
  }
}
