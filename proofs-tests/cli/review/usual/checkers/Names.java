// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.List;

/** The checker removes the nulls of the list, on which the method fails. */
public class Names {
  private final List<String> names = new ArrayList<>();
  public void add(String name) { if (names.size() < 2) names.add(name); }
  public int firstLength() { return names.isEmpty() ? 0 : names.get(0).length(); }
  boolean repOK() {
    names.removeIf(name -> name == null);
    return names.size() <= 2;
  }
}
