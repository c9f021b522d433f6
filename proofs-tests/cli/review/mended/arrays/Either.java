// SPDX-License-Identifier: Apache-2.0
/** One of two arrays is empty, and the getter returns the second. */
public class Either {
  private final int[] front = new int[0], back = new int[1];

  public int[] back() { return back; }

  public boolean repOK() {
    return front != null && back != null && front.length + back.length == 1
        && (front.length == 0 | back.length == 0) && sum(back) >= 0;
  }

  private static int sum(int[] cells) { return cells.length == 0 ? 0 : cells[0]; }
}
