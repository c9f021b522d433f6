// SPDX-License-Identifier: Apache-2.0
/** A bounded stack of numbers in an array. */
public class Crates {
  int[] cells = new int[8];
  int size;

  boolean repOK() { return cells != null && 0 <= size && size <= cells.length; }

  public boolean push(int x) {
    if (size == cells.length) return false;
    cells[size++] = x;
    return true;
  }

  public int pop() {
    if (size == 0) return -1;
    return cells[--size];
  }

  public void clear() { size = 0; }
}
