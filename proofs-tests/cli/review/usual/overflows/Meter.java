// SPDX-License-Identifier: Apache-2.0
import java.util.concurrent.atomic.AtomicInteger;

/** A loop over an atomic number calls a getter that calls itself. */
public class Meter {
  private final AtomicInteger pending = new AtomicInteger(2);
  private int unit = 1;
  private int unit() { return unit(); }
  public int flush() {
    int sum = 0;
    while (pending.getAndDecrement() > 0) sum += unit();
    return sum;
  }
}
