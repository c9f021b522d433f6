// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** A read-only view of the list is kept in a field. */
public class Names {
  private final List<String> names = new ArrayList<>();
  private final List<String> view = Collections.unmodifiableList(names);

  public void add(String name) {
    if (names.size() < 3) names.add(name);
  }

  public List<String> view() { return view; }

  public boolean repOK() { return names != null && names.size() <= 3; }
}
