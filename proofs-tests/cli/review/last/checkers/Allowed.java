// SPDX-License-Identifier: Apache-2.0
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The checker and the method look a number up in a static set. */
public class Allowed {
  private static final Set<Integer> SIZES = new HashSet<>(List.of(1, 2));
  private int size = 1;
  public int choices() { return SIZES.size(); }
  boolean repOK() { return SIZES.contains(size); }
}
