// SPDX-License-Identifier: Apache-2.0
// StockWrong fails: an item may be ordered twice.
import java.util.*;

public class StockWrong {
  private final Map<String, Integer> levels = new HashMap<>();

  public void add(String item, int count) {
    levels.put(item, levels.getOrDefault(item, 0) + count);
  }

  public boolean of(List<String> order) {
    if (order == null) return false;
    for (String item : order) if (levels.get(item) == null) return false;
    for (String item : order) {
      int level = levels.get(item);
      if (level == 1) levels.remove(item);
      else levels.put(item, level - 1);
    }
    return true;
  }
}
