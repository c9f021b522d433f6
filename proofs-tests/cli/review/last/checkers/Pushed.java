// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayDeque;
import java.util.Deque;

/** Only the checker pushes the number that the method needs. */
public class Pushed {
  private static final Deque<Integer> SCALES = new ArrayDeque<>();
  private int count;
  public int scaled() { return count / SCALES.size(); }
  boolean repOK() {
    if (SCALES.isEmpty()) SCALES.push(10);
    return count >= 0;
  }
}
