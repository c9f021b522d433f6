// SPDX-License-Identifier: Apache-2.0
import java.util.Set;

/** The checker and the method look a number up in an immutable static set. */
public class Immutable {
  private static final Set<Integer> SIZES = Set.of(1, 2);
  private int size = 1;
  public int choices() { return SIZES.size(); }
  boolean repOK() { return SIZES.contains(size); }
}
