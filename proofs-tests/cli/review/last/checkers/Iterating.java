// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.List;

/** The checker walks a static list. */
public class Iterating {
  private static final List<Integer> LIMITS = new ArrayList<>(List.of(5, 9));
  private int count;
  public int first() { return LIMITS.get(0); }
  boolean repOK() {
    for (int most : LIMITS)
      if (count > most) return false;
    return true;
  }
}
