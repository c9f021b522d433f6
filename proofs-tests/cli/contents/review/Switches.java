// SPDX-License-Identifier: Apache-2.0
/** A bounded list of truth values in an array. */
public class Switches {
  private final boolean[] cells = new boolean[8];
  private int size;

  boolean repOK() { return cells != null && 0 <= size && size <= cells.length; }

  public boolean add(boolean x) {
    if (size == cells.length) return false;
    cells[size++] = x;
    return true;
  }

  public boolean get(int index) {
    if (index < 0 || index >= size) throw new IndexOutOfBoundsException();
    return cells[index];
  }
}
