// SPDX-License-Identifier: Apache-2.0
import java.util.EmptyStackException;

/** As with a constructor that takes a capacity, a stack with one element is refused. */
public class Fixed {
  private final int[] cells = new int[4];
  private int top = -1;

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
