// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/** The checker copies a list to a set, to find duplicates. */
public class Guests {
  private final List<Integer> ids = new ArrayList<>();
  public int count() { return ids.size(); }
  public void clear() { ids.clear(); }
  boolean repOK() { return new HashSet<>(ids).size() == ids.size(); }
}
