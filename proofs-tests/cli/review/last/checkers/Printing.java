// SPDX-License-Identifier: Apache-2.0
/** The checker prints its complaint, and the method prints too. */
public class Printing {
  private final int[] cells = new int[3];
  public void show() { System.out.println(cells.length); }
  boolean repOK() {
    for (int cell : cells)
      if (cell < 0) {
        System.out.println("negative");
        return false;
      }
    return true;
  }
}
