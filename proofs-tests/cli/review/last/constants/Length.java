// SPDX-License-Identifier: Apache-2.0
/** A nested enum reads a private table of numbers. */
public class Length {
  private static final int[] FACTORS = {1, 100};
  public enum Unit {
    CM(FACTORS[0]),
    M(FACTORS[1]);
    final int factor;
    Unit(int factor) { this.factor = factor; }
  }
  private final int parts;
  public Length(int parts) { this.parts = Math.max(1, parts); }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
