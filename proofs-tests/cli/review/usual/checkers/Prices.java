// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.List;

/** The checker only iterates over a list, to which the method adds a zero. */
public class Prices {
  private final List<Integer> prices = new ArrayList<>();
  public void add(int price) { if (price >= 0) prices.add(price); }
  boolean repOK() {
    for (Integer price : prices)
      if (price == null || price <= 0) return false;
    return true;
  }
}
