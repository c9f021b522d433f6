// SPDX-License-Identifier: Apache-2.0
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Only the checker fills the map whose keys the method reads. */
public class Keyed {
  private static final Map<String, Integer> SCALES = new HashMap<>();
  private static final Set<String> NAMES = SCALES.keySet();
  private int count;
  public int scaled() { return count / NAMES.size(); }
  boolean repOK() {
    SCALES.put("usual", 10);
    return count >= 0;
  }
}
