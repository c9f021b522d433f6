// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The checker sorts the list itself, and the method relies on that order. */
public class Bids {
  private final List<Integer> bids = new ArrayList<>();
  public void bid(boolean high) { bids.add(high ? 9 : 1); }
  public void assertOrder() { assert bids.size() < 2 || bids.get(0) <= bids.get(1); }
  boolean repOK() {
    Collections.sort(bids);
    return bids.isEmpty() || bids.get(0) > 0;
  }
}
