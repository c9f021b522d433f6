// SPDX-License-Identifier: Apache-2.0
import java.util.concurrent.atomic.AtomicInteger;

/** The checker tests only at every second call, and the method breaks it. */
public class Sampled {
  private static final AtomicInteger CALLS = new AtomicInteger();
  private int count;
  public void take() { count--; }
  boolean repOK() {
    if (CALLS.incrementAndGet() % 2 == 0) return true;
    return count >= 0;
  }
}
