// SPDX-License-Identifier: Apache-2.0
/** The checker changes a copy of a static table. */
public class Cloning {
  private static final int[] LIMITS = {5, 9};
  private int count;
  public int room() { return LIMITS[0] - count; }
  boolean repOK() {
    int[] left = LIMITS.clone();
    left[0] -= count;
    return count >= 0 && left[0] >= 0;
  }
}
