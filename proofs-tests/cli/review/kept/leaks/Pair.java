// SPDX-License-Identifier: Apache-2.0
/** The clone shares its array with the original. */
public class Pair implements Cloneable {
  private int[] cells = new int[2];
  private int first;

  public void set(int value) {
    cells[0] = value;
    first = value;
  }

  public Pair clone() {
    try {
      return (Pair) super.clone();
    } catch (CloneNotSupportedException e) {
      throw new AssertionError(e);
    }
  }

  public boolean repOK() { return cells != null && cells.length == 2 && cells[0] == first; }
}
