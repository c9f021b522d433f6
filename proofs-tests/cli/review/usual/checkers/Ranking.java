// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The checker sorts a copy of a list. */
public class Ranking {
  private final List<Integer> scores = new ArrayList<>();
  public int count() { return scores.size(); }
  boolean repOK() {
    List<Integer> sorted = new ArrayList<>(scores);
    Collections.sort(sorted);
    return sorted.equals(scores);
  }
}
