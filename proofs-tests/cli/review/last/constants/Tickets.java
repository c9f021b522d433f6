// SPDX-License-Identifier: Apache-2.0
import java.util.concurrent.atomic.AtomicInteger;

/** The singleton counts in a private atomic number. */
public class Tickets {
  public static final Tickets INSTANCE = new Tickets();
  private Tickets() {}
  private final AtomicInteger next = new AtomicInteger(1);
  public void take() {
    if (next.get() < 9) next.incrementAndGet();
  }
  boolean repOK() { return next != null && next.get() > 0; }
}
