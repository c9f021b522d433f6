// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.List;

/** The checker adds an element to an empty list. */
public class Seeding {
  private final List<String> names = new ArrayList<>();

  public String first() { return names.get(0); }

  public boolean repOK() {
    if (names == null) return false;
    if (names.isEmpty()) names.add("");
    return true;
  }
}
