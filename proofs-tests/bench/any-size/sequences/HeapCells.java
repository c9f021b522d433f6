public class HeapCells {
  private int[] cells = new int[2];
  private int size;

  private static HeapCells of(int[] keys, int slack) {
    HeapCells all = new HeapCells();
    all.cells = java.util.Arrays.copyOf(keys, keys.length + slack);
    all.size = keys.length;
    return all;
  }

  // Mutated from here on.
  boolean valid() {
    if (cells == null || size < 0 || size > cells.length) return false;
    for (int i = 1; i < size; i++)
      if (cells[(i - 1) / 2] > cells[i]) return false;
    return true;
  }

  public void insert(int key) {
    if (size == cells.length) return;
    int i = size;
    size++;
    while (i > 0 && cells[(i - 1) / 2] > key) {
      cells[i] = cells[(i - 1) / 2];
      i = (i - 1) / 2;
    }
    cells[i] = key;
  }

  public void delete(int key) {
    if (size == 0) return;
    size--;
    int last = cells[size], i = 0;
    while (2 * i + 1 < size) {
      int child = 2 * i + 1;
      if (child + 1 < size && cells[child + 1] < cells[child]) child++;
      if (last <= cells[child]) break;
      cells[i] = cells[child];
      i = child;
    }
    cells[i] = last;
  }
}
