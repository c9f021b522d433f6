// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.List;

/** The checker skips an object that it has seen, and the method breaks it. */
public class Visited {
  private static final List<Visited> SEEN = new ArrayList<>();
  private int count;
  public void take() { count--; }
  boolean repOK() {
    if (SEEN.contains(this)) return true;
    SEEN.add(this);
    return count >= 0;
  }
}
