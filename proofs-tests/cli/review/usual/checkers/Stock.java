// SPDX-License-Identifier: Apache-2.0
import java.util.HashMap;
import java.util.Map;

/** The checker iterates over the entries of a hash map. */
public class Stock {
  private final Map<Integer, Integer> counts = new HashMap<>();
  public int kinds() { return counts.size(); }
  boolean repOK() {
    for (Map.Entry<Integer, Integer> e : counts.entrySet())
      if (e.getValue() == null || e.getValue() <= 0) return false;
    return true;
  }
}
