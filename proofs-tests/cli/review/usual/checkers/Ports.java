// SPDX-License-Identifier: Apache-2.0
import java.util.HashSet;
import java.util.Set;

/** The checker iterates over a hash set. */
public class Ports {
  private final Set<Integer> open = new HashSet<>();
  public int count() { return open.size(); }
  boolean repOK() {
    for (Integer port : open)
      if (port == null || port <= 0) return false;
    return true;
  }
}
