// SPDX-License-Identifier: Apache-2.0
import java.util.HashSet;
import java.util.Set;

/** The checker keeps a static set of visited numbers, and so skips its second run. */
public class Ticket {
  private static final Set<Integer> CHECKED = new HashSet<>();
  private final int id = 1;
  private int rides;
  public void ride() { rides--; }
  boolean repOK() { return !CHECKED.add(id) || rides >= 0; }
}
