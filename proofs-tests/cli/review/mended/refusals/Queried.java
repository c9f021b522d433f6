// SPDX-License-Identifier: Apache-2.0
import java.util.EmptyStackException;

/** A stack with one element is refused, and the class has isEmpty. */
public class Queried {
  private final int[] cells;
  private int top = -1;

  public Queried(int capacity) { cells = new int[Math.max(1, Math.min(capacity, 8))]; }

  public boolean isEmpty() { return top < 0; }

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
