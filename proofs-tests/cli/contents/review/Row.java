// SPDX-License-Identifier: Apache-2.0
/** A bounded list of numbers in an array. */
public class Row {
  private final int[] cells = new int[8];
  private int size;

  boolean repOK() { return cells != null && 0 <= size && size <= cells.length; }

  private boolean insertInto(int at, int x) {
    if (at < 0 || at > size || size == cells.length) return false;
    System.arraycopy(cells, at, cells, at + 1, size++ - at);
    cells[at] = x;
    return true;
  }

  private boolean replaceIn(int at, int x) {
    if (at < 0 || at >= size) return false;
    cells[at] = x;
    return true;
  }

  private boolean cut(int at) {
    if (at < 0 || at >= size) return false;
    System.arraycopy(cells, at + 1, cells, at, --size - at);
    return true;
  }

  private int placeOf(int x) {
    for (int i = 0; i < size; i++) if (cells[i] == x) return i;
    return -1;
  }

  public boolean add(int value) { return insertInto(size, value); }

  public int get(int index) {
    if (index < 0 || index >= size) throw new IndexOutOfBoundsException();
    return cells[index];
  }
}
