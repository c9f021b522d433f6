// A case of scan_test.cpp.
public class Pile {
  protected int[] cells = new int[4];
  protected int used;
  public boolean push(int v) {
    if (used == cells.length) return false;
    cells[used++] = v;
    return true;
  }
  public int top() { return used == 0 ? 0 : cells[used - 1]; }
}
