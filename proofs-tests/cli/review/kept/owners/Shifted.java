// SPDX-License-Identifier: Apache-2.0
/** Each call builds a new array for a new object. */
public final class Shifted {
  private final int[] digits;

  private Shifted(int[] digits) { this.digits = digits; }

  public static Shifted one() { return new Shifted(new int[] {1}); }

  public Shifted max(Shifted other) {
    return other != null && other.digits[0] > digits[0] ? other : this;
  }

  public Shifted bumped() {
    int[] copy = digits.clone();
    if (copy[0] < 9) copy[0]++;
    return new Shifted(copy);
  }

  public boolean repOK() { return digits != null && digits.length > 0 && digits[0] > 0; }
}
