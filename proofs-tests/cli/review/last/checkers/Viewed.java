// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Only the checker fills the list whose view the method reads. */
public class Viewed {
  private static final List<Integer> SCALES = new ArrayList<>();
  private static final List<Integer> VIEW = Collections.unmodifiableList(SCALES);
  private int count;
  public int scaled() { return count / VIEW.size(); }
  boolean repOK() {
    if (SCALES.isEmpty()) SCALES.add(10);
    return count >= 0;
  }
}
