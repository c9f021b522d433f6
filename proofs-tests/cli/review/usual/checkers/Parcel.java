// SPDX-License-Identifier: Apache-2.0
import java.util.Map;
import java.util.TreeMap;

/** The checker looks a code up in a static tree map, which the method reads too. */
public class Parcel {
  private static final Map<Integer, Integer> FEES = new TreeMap<>();
  static {
    FEES.put(1, 5);
    FEES.put(2, 9);
  }
  private int zone = 1;
  public int fee() { return FEES.get(zone); }
  boolean repOK() { return FEES.containsKey(zone); }
}
