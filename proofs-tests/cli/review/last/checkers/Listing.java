// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.List;

/** The checker changes a copy of a static list. */
public class Listing {
  private static final List<Integer> LIMITS = List.of(5, 9);
  private int count;
  public int first() { return LIMITS.get(0); }
  boolean repOK() {
    List<Integer> all = new ArrayList<>(LIMITS);
    all.add(count);
    return all.get(2) >= 0;
  }
}
