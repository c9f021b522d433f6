// SPDX-License-Identifier: Apache-2.0
/** A bounded stack of numbers, with the index of its top. */
public class Spike {
  private final int[] cells;
  private int top = -1;

  public Spike(int capacity) {
    if (capacity < 0) throw new IllegalArgumentException("capacity");
    cells = new int[capacity];
  }

  boolean valid() { return cells != null && -1 <= top && top < cells.length; }

  public void push(int value) throws IllegalStateException {
    if (top == cells.length - 1) throw new IllegalStateException("full");
    cells[++top] = value;
  }

  public int pop() throws IllegalStateException {
    if (top < 0) throw new IllegalStateException("empty");
    return cells[top--];
  }

  public int peek() { return top < 0 ? -1 : cells[top]; }

  public int size() { return top + 1; }

  public boolean isEmpty() { return top == -1; }
}
