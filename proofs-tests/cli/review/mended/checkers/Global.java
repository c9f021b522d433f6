// SPDX-License-Identifier: Apache-2.0
/** The checker sets a static divisor that the method needs. */
public class Global {
  private static int scale;
  private int count;

  public int scaled() { return count / scale; }

  public boolean repOK() {
    scale = 10;
    return count >= 0;
  }
}
