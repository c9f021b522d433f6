// SPDX-License-Identifier: Apache-2.0
/** The only object is a constant, and its array is public. */
public class Only {
  public static final Only INSTANCE = new Only();
  public final int[] weights = {1};
  private Only() {}
  public int share() {
    return 100 / weights[0];
  }
  boolean repOK() {
    return weights != null && weights.length == 1 && weights[0] > 0;
  }
}
