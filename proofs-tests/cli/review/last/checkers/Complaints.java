// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.List;

/** The checker collects its complaints in a static list that no method reads. */
public class Complaints {
  private static final List<String> PROBLEMS = new ArrayList<>();
  private int count;
  public void reset() { count = 0; }
  boolean repOK() {
    if (count < 0) {
      PROBLEMS.add("negative");
      return false;
    }
    return true;
  }
}
