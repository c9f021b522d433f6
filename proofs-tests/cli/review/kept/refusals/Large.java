// SPDX-License-Identifier: Apache-2.0
/** The stack has a large array of a fixed length. */
public class Large {
  private final int[] data = new int[1024];
  private int top = -1;

  public int pop() {
    if (top < 0) throw new IllegalStateException("empty");
    return data[top--];
  }

  public boolean repOK() { return data != null && top >= -1 && top < data.length; }
}
