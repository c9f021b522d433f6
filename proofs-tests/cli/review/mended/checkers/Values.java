// SPDX-License-Identifier: Apache-2.0
import java.util.HashMap;
import java.util.Map;

/** The checker walks the values of a map. */
public class Values {
  private final Map<String, Integer> stock = new HashMap<>();

  public int kinds() { return stock.size(); }

  public boolean repOK() {
    if (stock == null) return false;
    for (Integer n : stock.values())
      if (n == null || n < 0) return false;
    return true;
  }
}
