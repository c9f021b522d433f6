package depot.stock;

import java.util.HashMap;
import java.util.Map;

public class Inventory {
  private final Map<String, Integer> counts = new HashMap<>();

  public void receive(String code, int amount) {
    Checks.positive(amount);
    counts.put(code, counts.getOrDefault(code, 0) + amount);
  }

  public int available(String code) {
    return counts.getOrDefault(code, 0);
  }

  public void ship(String code, int amount) throws OutOfStock {
    Checks.positive(amount);
    int left = counts.get(code) - amount; // bug, fix: int left = available(code) - amount;
    if (left < 0) throw new OutOfStock(code);
    counts.put(code, left);
  }

  public static class OutOfStock extends Exception {
    private static final long serialVersionUID = 1;

    OutOfStock(String code) {
      super(code);
    }
  }
}
