// SPDX-License-Identifier: Apache-2.0
import java.util.concurrent.atomic.AtomicInteger;

/** The checker counts its calls in a static object that the method does not read. */
public class Tallied {
  private static final AtomicInteger CALLS = new AtomicInteger();
  private int count;
  public int scaled() {
    return count / 2;
  }
  boolean repOK() {
    CALLS.incrementAndGet();
    return count >= 0;
  }
}
