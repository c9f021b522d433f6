public class SortedCells {
  private int[] cells = new int[2];
  private int size;

  private static SortedCells of(int[] keys, int slack) {
    SortedCells all = new SortedCells();
    all.cells = java.util.Arrays.copyOf(keys, keys.length + slack);
    all.size = keys.length;
    return all;
  }

  // Mutated from here on.
  boolean valid() {
    if (cells == null || size < 0 || size > cells.length) return false;
    for (int i = 1; i < size; i++)
      if (cells[i - 1] > cells[i]) return false;
    return true;
  }

  public void insert(int key) {
    if (size == cells.length) cells = java.util.Arrays.copyOf(cells, 2 * size + 1);
    int i = size;
    while (i > 0 && cells[i - 1] > key) {
      cells[i] = cells[i - 1];
      i--;
    }
    cells[i] = key;
    size++;
  }

  public void delete(int key) {
    if (key < 0 || key >= size) return;
    System.arraycopy(cells, key + 1, cells, key, size - key - 1);
    size--;
  }
}
