// SPDX-License-Identifier: Apache-2.0
import java.util.EmptyStackException;

/** The method refuses a stack with one element, since it takes 0 for the top of an empty one. */
public class Single {
  private final int[] cells;
  private int top = -1;

  public Single(int capacity) { cells = new int[Math.max(1, Math.min(capacity, 8))]; }

  public void push(int x) {
    if (top + 1 < cells.length) cells[++top] = x;
  }

  public int bottom() {
    if (top == 0) throw new EmptyStackException();
    return cells[0];
  }

  public boolean repOK() {
    return cells != null && cells.length > 0 && top >= -1 && top < cells.length;
  }
}
