// SPDX-License-Identifier: Apache-2.0
/** A bounded stack of characters in an array. */
public class Letters {
  private final char[] cells = new char[8];
  private int size;

  boolean repOK() { return cells != null && 0 <= size && size <= cells.length; }

  public boolean push(char c) {
    if (size == cells.length) return false;
    cells[size++] = c;
    return true;
  }

  public Object pop() {
    if (size == 0) return null;
    return cells[--size];
  }
}
