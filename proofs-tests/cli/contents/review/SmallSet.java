// SPDX-License-Identifier: Apache-2.0
/** A bounded set of numbers in an array. */
public class SmallSet {
  private final int[] cells = new int[8];
  private int size;

  boolean repOK() { return cells != null && 0 <= size && size <= cells.length; }

  public boolean contains(int x) {
    for (int i = 0; i < size; i++) if (cells[i] == x) return true;
    return false;
  }

  public boolean add(int x) {
    if (contains(x) || size == cells.length) return false;
    cells[size++] = x;
    return true;
  }
}
