// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayDeque;
import java.util.Deque;

/** The checker drains a copy of a deque. */
public class Undo {
  private final Deque<Integer> steps = new ArrayDeque<>();
  public int depth() { return steps.size(); }
  boolean repOK() {
    Deque<Integer> rest = new ArrayDeque<>(steps);
    while (!rest.isEmpty())
      if (rest.pop() < 0) return false;
    return true;
  }
}
