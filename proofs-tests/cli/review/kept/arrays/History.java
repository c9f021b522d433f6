// SPDX-License-Identifier: Apache-2.0
/** The count of all entries only grows, and overflows after 2^31 calls. */
public class History {
  private final int[] last = new int[1024];
  private int count;

  public void record(int x) {
    if (x < 0) return;
    last[count & 1023] = x;
    count++;
  }

  public boolean repOK() {
    if (last == null || last.length != 1024 || count < 0) return false;
    for (int i = 0; i < count && i < last.length; i++)
      if (last[i] < 0) return false;
    return true;
  }
}
