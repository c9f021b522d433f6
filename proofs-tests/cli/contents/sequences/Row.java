// SPDX-License-Identifier: Apache-2.0
/** A list of numbers in an array that grows. */
public class Row {
  private int[] cells = new int[2];
  private int size;

  boolean valid() { return cells != null && 0 <= size && size <= cells.length; }

  private void makeRoom() {
    if (size < cells.length) return;
    int[] more = new int[2 * size + 1];
    for (int i = 0; i < size; i++) more[i] = cells[i];
    cells = more;
  }

  public boolean add(int value) {
    makeRoom();
    cells[size++] = value;
    return true;
  }

  public void insert(int index, int value) {
    if (index < 0 || index > size) throw new IndexOutOfBoundsException();
    makeRoom();
    System.arraycopy(cells, index, cells, index + 1, size - index);
    cells[index] = value;
    size++;
  }

  public int get(int index) {
    if (index < 0 || index >= size) throw new IndexOutOfBoundsException();
    return cells[index];
  }

  public int set(int index, int value) {
    int old = get(index);
    cells[index] = value;
    return old;
  }

  public int removeAt(int index) {
    int old = get(index);
    for (int i = index; i < size - 1; i++) cells[i] = cells[i + 1];
    size--;
    return old;
  }

  public int indexOf(int value) {
    for (int i = 0; i < size; i++) if (cells[i] == value) return i;
    return -1;
  }

  public int lastIndexOf(int value) {
    for (int i = size - 1; i >= 0; i--) if (cells[i] == value) return i;
    return -1;
  }

  public boolean contains(int value) { return indexOf(value) >= 0; }

  public int size() { return size; }
}
