// SPDX-License-Identifier: Apache-2.0
import java.util.concurrent.atomic.AtomicInteger;

/** The constructor keeps the caller's counter. */
public class Tally {
  private final AtomicInteger count;

  public Tally(AtomicInteger count) {
    if (count == null || count.get() < 0) throw new IllegalArgumentException();
    this.count = count;
  }

  public boolean repOK() { return count != null && count.get() >= 0; }
}
