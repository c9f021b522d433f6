// SPDX-License-Identifier: Apache-2.0
/** A record has valid constants. */
public record Fraction(int top, int bottom) {
  public static final Fraction HALF = new Fraction(1, 2);
  public Fraction {
    if (bottom <= 0) throw new IllegalArgumentException();
  }
  public int floor() { return top / bottom; }
  boolean repOK() { return bottom > 0; }
}
