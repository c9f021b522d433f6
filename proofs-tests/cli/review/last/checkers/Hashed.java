// SPDX-License-Identifier: Apache-2.0
import java.util.HashMap;
import java.util.Map;

/** The checker and the method read a static hash map with a string key. */
public class Hashed {
  private static final Map<String, Integer> LIMITS = new HashMap<>();
  static { LIMITS.put("most", 9); }
  private int count;
  public int room() { return LIMITS.get("most") - count; }
  boolean repOK() { return count >= 0 && count <= LIMITS.get("most"); }
}
