// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.List;

/** The checker streams a list. */
public class Marks {
  private final List<Integer> marks = new ArrayList<>();
  public boolean isEmpty() { return marks.isEmpty(); }
  boolean repOK() { return marks.stream().allMatch(m -> m != null && m >= 1); }
}
