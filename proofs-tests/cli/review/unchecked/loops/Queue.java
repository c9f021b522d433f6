// SPDX-License-Identifier: Apache-2.0
/** The loop of length never advances, and nothing else in it can fail. */
public class Queue {
  private static final class Cell { Cell next; }
  private Cell first;

  public void add() { Cell cell = new Cell(); cell.next = first; first = cell; }

  public int length() {
    int length = 0;
    for (Cell at = first; at != null; ) length++;
    return length;
  }
}
