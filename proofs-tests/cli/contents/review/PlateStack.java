// SPDX-License-Identifier: Apache-2.0
/** A bounded stack of numbers in an array. */
public class PlateStack {
  private final int[] cells = new int[8];
  private int size;

  boolean repOK() { return cells != null && 0 <= size && size <= cells.length; }

  public boolean append(int x) {
    if (size == cells.length) return false;
    cells[size++] = x;
    return true;
  }

  public int pop() {
    if (size == 0) throw new IllegalStateException();
    return cells[--size];
  }
}
