// SPDX-License-Identifier: Apache-2.0
import java.util.HashMap;
import java.util.Map;

/** Only the checker puts the entry that the method needs. */
public class Defaulted {
  private static final Map<String, Integer> SCALES = new HashMap<>();
  private int count;
  public int scaled() { return count / SCALES.get("usual"); }
  boolean repOK() {
    SCALES.putIfAbsent("usual", 10);
    return count >= 0;
  }
}
