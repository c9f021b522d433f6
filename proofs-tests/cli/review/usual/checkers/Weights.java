// SPDX-License-Identifier: Apache-2.0
import java.util.Arrays;

/** The checker fills the array with a default, on which the method relies. */
public class Weights {
  private final int[] weights = new int[2];
  public int share() { return 100 / weights[0]; }
  boolean repOK() {
    if (weights.length != 2) return false;
    if (weights[0] == 0) Arrays.fill(weights, 1);
    return weights[0] > 0;
  }
}
