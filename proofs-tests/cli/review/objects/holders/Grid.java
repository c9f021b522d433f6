// SPDX-License-Identifier: Apache-2.0
// A grid whose methods change the array of another grid through the JDK.
import java.util.Arrays;

public class Grid {
  private final int[] cells = new int[1];
  private Grid mirror;

  boolean valid() { return cells != null && cells.length == 1 && cells[0] >= 0; }

  private boolean hasMirror() {
    return mirror != null && mirror.cells != null && mirror.cells != cells && mirror.cells.length == 1;
  }

  public void byStore() { if (hasMirror()) mirror.cells[0] = -1; }
  public void byFill() { if (hasMirror()) Arrays.fill(mirror.cells, -1); }
  public void byCopy() { if (hasMirror()) System.arraycopy(new int[] {-1}, 0, mirror.cells, 0, 1); }
  public void clear() { cells[0] = 0; }
}
