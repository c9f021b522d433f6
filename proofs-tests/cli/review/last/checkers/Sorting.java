// SPDX-License-Identifier: Apache-2.0
import java.util.Arrays;

/** Only the checker sorts the static table that the method needs sorted. */
public class Sorting {
  private static final int[] STEPS = {5, 0};
  private int count;
  public int scaled() { return count / STEPS[1]; }
  boolean repOK() {
    Arrays.sort(STEPS);
    return count >= 0;
  }
}
