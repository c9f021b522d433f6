// SPDX-License-Identifier: Apache-2.0
/** One constructor takes a first key, and the other makes an empty stack whose top is -1. */
public class Topped {
  private final int[] cells = new int[4];
  private int top = -1;
  private String name;

  public Topped(int first) { cells[++top] = first; }

  public Topped(String name) { this.name = name; }

  public int pop() {
    if (top < 0) throw new IllegalStateException();
    return cells[top--];
  }

  public boolean repOK() { return cells != null && top >= -1 && top < cells.length; }
}
