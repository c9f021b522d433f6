// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.List;

/** The checker notes a problem in a list of the object, only if it fails. */
public class Oven {
  private final List<String> problems = new ArrayList<>();
  private int heat;
  public int problemCount() { return problems.size(); }
  public void cool() { if (heat > 0) heat--; }
  boolean repOK() {
    if (heat >= 0) return true;
    problems.add("too cold");
    return false;
  }
}
