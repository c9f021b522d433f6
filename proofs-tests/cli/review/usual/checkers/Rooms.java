// SPDX-License-Identifier: Apache-2.0
import java.util.HashSet;
import java.util.Set;

/** The checker intersects the set itself, and so empties it. */
public class Rooms {
  private final Set<Integer> free = new HashSet<>(), taken = new HashSet<>();
  public void open() { free.add(1); }
  public void book() { if (free.contains(1)) taken.add(1); }
  boolean repOK() {
    free.retainAll(taken);
    return free.isEmpty();
  }
}
