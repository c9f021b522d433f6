// SPDX-License-Identifier: Apache-2.0
/** The counters only grow, so the index is negative after 2^31 calls. */
public class Pipe {
  private final int[] data = new int[1000];
  private int head, tail;

  public void offer(int x) {
    if (x >= 0 && tail - head < data.length) {
      data[tail % data.length] = x;
      tail++;
    }
  }

  public void drop() {
    if (head < tail) head++;
  }

  public boolean repOK() {
    if (data == null || data.length != 1000 || head < 0 || head > tail || tail - head > data.length)
      return false;
    for (int i = head; i < tail; i++)
      if (data[i % data.length] < 0) return false;
    return true;
  }
}
