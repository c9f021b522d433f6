// SPDX-License-Identifier: Apache-2.0
/** A bounded bag of objects in an array. */
public class Slots {
  private final Object[] cells = new Object[8];
  private int size;

  boolean repOK() { return cells != null && 0 <= size && size <= cells.length; }

  public boolean add(Object x) {
    if (size == cells.length) return false;
    cells[size++] = x;
    return true;
  }

  public boolean contains(Object x) {
    for (int i = 0; i < size; i++) if (java.util.Objects.equals(x, cells[i])) return true;
    return false;
  }
}
