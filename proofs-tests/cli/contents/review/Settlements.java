// SPDX-License-Identifier: Apache-2.0
/** The amounts that were paid, in their order. An amount may repeat. */
public class Settlements {
  private final int[] cells = new int[8];
  private int size;

  boolean repOK() { return cells != null && 0 <= size && size <= cells.length; }

  public boolean add(int amount) {
    if (size == cells.length) return false;
    cells[size++] = amount;
    return true;
  }

  public boolean contains(int amount) {
    for (int i = 0; i < size; i++) if (cells[i] == amount) return true;
    return false;
  }

  public int size() { return size; }
}
