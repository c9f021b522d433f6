// SPDX-License-Identifier: Apache-2.0
/** A bounded stack of numbers in an array. */
public class Pile {
  int[] cells = new int[8];
  int size;

  boolean repOK() { return cells != null && 0 <= size && size <= cells.length; }

  /** @throws IllegalStateException if it is full */
  public void push(int x) {
    if (size == cells.length) throw new IllegalStateException();
    cells[size++] = x;
  }

  public int pop() {
    if (size == 0) throw new IllegalStateException();
    return cells[--size];
  }
}
