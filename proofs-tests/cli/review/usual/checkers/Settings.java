// SPDX-License-Identifier: Apache-2.0
import java.util.HashMap;
import java.util.Map;

/** The checker puts a default into the map, on which the method relies. */
public class Settings {
  private final Map<Integer, Integer> values = new HashMap<>();
  public int width() { return values.get(0); }
  boolean repOK() {
    values.putIfAbsent(0, 80);
    return values.get(0) > 0;
  }
}
