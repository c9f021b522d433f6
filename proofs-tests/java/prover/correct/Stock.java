// SPDX-License-Identifier: Apache-2.0
import java.util.*;

public class Stock {
  private final Map<String, Integer> levels = new HashMap<>();

  public void add(String item, int count) {
    levels.put(item, levels.getOrDefault(item, 0) + count);
  }

  public boolean of(List<String> order) {
    if (order == null) return false;
    for (String item : order) {
      Integer level = levels.get(item);
      if (level == null || level < 1) return false;
      if (level == 1) levels.remove(item);
      else levels.put(item, level - 1);
    }
    return true;
  }
}
