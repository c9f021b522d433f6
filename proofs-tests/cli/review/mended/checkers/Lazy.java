// SPDX-License-Identifier: Apache-2.0
/** The checker fills a table that the method needs. */
public class Lazy {
  private int[] table;

  public int size() { return table.length; }

  public boolean repOK() {
    if (table == null) table = new int[2];
    return table.length == 2;
  }
}
