// SPDX-License-Identifier: Apache-2.0
import java.util.TreeMap;

/** The checker iterates over the keys of a tree map. */
public class Agenda {
  private final TreeMap<Integer, String> byHour = new TreeMap<>();
  public boolean isFree() { return byHour.isEmpty(); }
  boolean repOK() {
    for (int hour : byHour.keySet())
      if (hour < 0 || hour > 23) return false;
    return true;
  }
}
