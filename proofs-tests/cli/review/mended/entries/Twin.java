// SPDX-License-Identifier: Apache-2.0
/** A copy shares the cell that add writes. */
public class Twin {
  private static class Cell { int n; }
  private Cell cell = new Cell();
  private int count;

  public Twin copy() {
    Twin t = new Twin();
    t.cell = cell;
    t.count = count;
    return t;
  }

  public void add() {
    if (count < 9) {
      count++;
      cell.n++;
    }
  }

  public int count() { return count; }

  public boolean repOK() { return cell != null && cell.n == count; }
}
