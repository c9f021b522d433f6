// SPDX-License-Identifier: Apache-2.0
/** Both constructors take arguments, and pop refuses an empty stack. */
public class Stack {
  private final int[] cells;
  private int top = -1;

  public Stack(int capacity) { cells = new int[Math.max(1, Math.min(capacity, 8))]; }

  public Stack(int capacity, int first) {
    this(capacity);
    cells[++top] = first;
  }

  public int pop() {
    if (top == -1) throw new IllegalStateException();
    return cells[top--];
  }

  public boolean repOK() { return cells != null && top >= -1 && top < cells.length; }
}
