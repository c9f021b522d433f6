// SPDX-License-Identifier: Apache-2.0
import java.util.HashSet;
import java.util.Set;

/** The checker and the method look a text up in a static hash set. */
public class Known {
  private static final Set<String> UNITS = new HashSet<>();
  static { UNITS.add("cm"); }
  private String unit = "cm";
  public int choices() { return UNITS.size(); }
  boolean repOK() { return UNITS.contains(unit); }
}
