// SPDX-License-Identifier: Apache-2.0
import java.util.HashSet;
import java.util.Set;

/** The checker tests that two sets are disjoint. */
public class Seats {
  private final Set<Integer> free = new HashSet<>(), taken = new HashSet<>();
  public int left() { return free.size(); }
  boolean repOK() {
    Set<Integer> both = new HashSet<>(free);
    both.retainAll(taken);
    return both.isEmpty();
  }
}
