// SPDX-License-Identifier: Apache-2.0
// Rows that keep their cells in an array.
public class Sheet {
  static class Row { int[] cells; Row next; }
  Row first;
  int max;
  public boolean valid() { for (Row r = first; r != null; r = r.next) if (r.cells == null || r.cells.length != 1 || r.cells[0] > max) return false; return true; }
  public void set(Row r, int v) { if (r != null && r.cells != null && r.cells.length > 0 && v <= max) r.cells[0] = v; }
  public void fill(Row r) { if (r != null && r.cells != null && r.cells.length == 1) java.util.Arrays.fill(r.cells, max); }
  public void replace(Row r) { if (r != null) r.cells = new int[] {max}; }
  public void setAny(Row r, int v) { if (r != null && r.cells != null && r.cells.length > 0) r.cells[0] = v; }
  public void setFirst(int v) { if (first != null && v <= max) first.cells[0] = v; }
  public void read(int[] out) { if (first != null && out != null && out.length > 0) out[0] = first.cells[0]; }
}
