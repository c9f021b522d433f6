// SPDX-License-Identifier: Apache-2.0
import java.util.Arrays;

/** A list of numbers in an array that grows. */
public class Series {
  private int[] cells = new int[2];
  private int size;

  boolean repOK() { return cells != null && 0 <= size && size <= cells.length; }

  private void makeRoom() {
    if (size == cells.length) cells = Arrays.copyOf(cells, size + 4);
  }

  public boolean add(int value) {
    makeRoom();
    cells[size++] = value;
    return true;
  }

  public boolean insert(int index, int value) {
    if (index < 0 || index > size) return false;
    makeRoom();
    System.arraycopy(cells, index, cells, index + 1, size++ - index);
    cells[index] = value;
    return true;
  }

  public int get(int index) {
    if (index < 0 || index >= size) throw new IndexOutOfBoundsException();
    return cells[index];
  }
}
