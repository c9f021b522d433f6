// SPDX-License-Identifier: Apache-2.0
import java.util.TreeMap;

/** The checker walks the values of a static tree map. */
public class Walking {
  private static final TreeMap<Integer, Integer> STEPS = new TreeMap<>();
  static { STEPS.put(1, 5); }
  private int count;
  public int steps() { return STEPS.size(); }
  boolean repOK() {
    for (int most : STEPS.values())
      if (count > most) return false;
    return true;
  }
}
