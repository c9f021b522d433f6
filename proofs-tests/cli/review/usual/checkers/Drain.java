// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayDeque;
import java.util.Deque;

/** The checker drains the deque, and so hides that the method pushes a negative number. */
public class Drain {
  private final Deque<Integer> steps = new ArrayDeque<>();
  public void undo() { if (!steps.isEmpty()) steps.push(-steps.pop()); }
  public void step() { steps.push(1); }
  boolean repOK() {
    while (!steps.isEmpty())
      if (steps.pop() < 0) return false;
    return true;
  }
}
