// SPDX-License-Identifier: Apache-2.0
import java.util.HashSet;
import java.util.Set;

/** The checker collects the cells of an array in a local set. */
public class Lotto {
  private final int[] picks = {1, 2, 3};
  public int first() { return picks[0]; }
  boolean repOK() {
    if (picks.length != 3) return false;
    Set<Integer> seen = new HashSet<>();
    for (int pick : picks)
      if (!seen.add(pick)) return false;
    return true;
  }
}
