// SPDX-License-Identifier: Apache-2.0
import java.util.HashMap;
import java.util.Map;

/** The checker iterates over the values of a hash map. */
public class Ledger {
  private final Map<String, Integer> balances = new HashMap<>();
  public int accounts() { return balances.size(); }
  boolean repOK() {
    for (Integer balance : balances.values())
      if (balance == null || balance < 0) return false;
    return true;
  }
}
