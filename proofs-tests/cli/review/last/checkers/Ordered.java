// SPDX-License-Identifier: Apache-2.0
import java.util.LinkedHashMap;
import java.util.Map;

/** The checker and the method read a static linked map. */
public class Ordered {
  private static final Map<String, Integer> LIMITS = new LinkedHashMap<>();
  static { LIMITS.put("most", 9); }
  private int count;
  public int room() { return LIMITS.get("most") - count; }
  boolean repOK() { return count >= 0 && count <= LIMITS.get("most"); }
}
