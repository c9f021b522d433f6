// SPDX-License-Identifier: Apache-2.0
/** The constructor reads a clock. */
public class Timed {
  private final long made = System.nanoTime();
  private int count;

  public void add() {
    if (count < 9) count++;
  }

  public void take() {
    if (count == 0) throw new IllegalStateException();
    count--;
  }

  public boolean repOK() { return count >= 0; }
}
