// SPDX-License-Identifier: Apache-2.0
// Limits in a static counter of the JDK and in a static array.
import java.util.concurrent.atomic.AtomicInteger;
public class Seats {
  static final AtomicInteger LAST = new AtomicInteger(10);
  static final AtomicInteger CALLS = new AtomicInteger();
  static final int[] ROWS = {10};
  int seat;
  int row;
  public boolean valid() { return seat <= LAST.get() && row <= ROWS[0]; }
  public void closeBehind() { LAST.set(seat); }
  public void closeRows() { ROWS[0] = row; }
  public void fillRows() { java.util.Arrays.fill(ROWS, row); }
  public void move(int to) { if (to <= LAST.get()) seat = to; }
  public void note() { CALLS.incrementAndGet(); }
}
