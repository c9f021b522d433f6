// SPDX-License-Identifier: Apache-2.0
import java.util.LinkedHashMap;
import java.util.Map;

/** The checker iterates over the values of a static linked map. */
public class Coins {
  private static final Map<String, Integer> WORTH = new LinkedHashMap<>();
  static {
    WORTH.put("dime", 10);
    WORTH.put("nickel", 5);
  }
  private int cents = 5;
  public int kinds() { return WORTH.size(); }
  boolean repOK() {
    for (int worth : WORTH.values())
      if (worth == cents) return true;
    return false;
  }
}
