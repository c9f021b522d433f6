// SPDX-License-Identifier: Apache-2.0
import java.util.*;

/** Only the checker fills the static list that the method needs. */
public class Registered {
  private static final List<Integer> SCALES = new ArrayList<>();
  private int count;
  public int scaled() {
    return count / SCALES.size();
  }
  boolean repOK() {
    if (SCALES.isEmpty()) SCALES.add(10);
    return count >= 0;
  }
}
