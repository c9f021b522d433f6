public class PositiveRing {
  private int[] cells = new int[2];
  private int start, size;

  private static PositiveRing of(int[] keys, int slack) {
    PositiveRing all = new PositiveRing();
    all.cells = new int[keys.length + slack];
    all.start = all.cells.length * slack / 3;
    for (int key : keys) all.cells[(all.start + all.size++) % all.cells.length] = key + 1;
    return all;
  }

  // Mutated from here on.
  boolean valid() {
    if (cells == null || start < 0 || start >= cells.length) return false;
    if (size < 0 || size > cells.length) return false;
    for (int i = 0; i < size; i++)
      if (cells[(start + i) % cells.length] <= 0) return false;
    return true;
  }

  public void insert(int key) {
    if (key <= 0 || size == cells.length) return;
    cells[(start + size) % cells.length] = key;
    size++;
  }

  public void delete(int key) {
    if (size == 0) return;
    cells[start] = 0;
    start++;
    if (start == cells.length) start = 0;
    size--;
  }
}
