// SPDX-License-Identifier: Apache-2.0
// Tiles that hold a grid of two dimensions.
public class Board {
  static class Tile { int[][] grid; }
  Tile tile;
  int top;
  private static boolean has(Tile t) { return t != null && t.grid != null && t.grid.length > 0 && t.grid[0] != null && t.grid[0].length > 0; }
  public boolean valid() { return !has(tile) || tile.grid[0][0] <= top; }
  public void raise(Tile t) { if (has(t)) t.grid[0][0] = top; }
  public void replaceRow(Tile t) { if (has(t)) t.grid[0] = new int[] {top}; }
  public void increment(Tile t) { if (has(t)) t.grid[0][0]++; }
  public void raiseOwn() { if (has(tile)) tile.grid[0][0] = top; }
  public boolean fits(Tile t) { return !has(t) || t.grid[0][0] <= top; }
}
