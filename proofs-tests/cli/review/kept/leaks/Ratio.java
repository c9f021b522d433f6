// SPDX-License-Identifier: Apache-2.0
/** The public constant is not valid, so value divides by zero. */
public final class Ratio {
  public static final Ratio ZERO = new Ratio(0, 0);
  private final int top, bottom;

  private Ratio(int top, int bottom) {
    this.top = top;
    this.bottom = bottom;
  }

  public static Ratio whole(int n) { return new Ratio(n, 1); }

  public int value() { return top / bottom; }

  public boolean repOK() { return bottom > 0; }
}
