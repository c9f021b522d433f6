// SPDX-License-Identifier: Apache-2.0
import java.util.concurrent.atomic.AtomicInteger;

/** A method resets an atomic number of the enum, which the checkers of all objects read. */
public class Badge {
  private enum Issuer {
    MAIN;
    final AtomicInteger issued = new AtomicInteger();
  }
  private final Issuer issuer = Issuer.MAIN;
  private int number;
  public void issue() { if (issuer.issued.get() < 1000) number = issuer.issued.incrementAndGet(); }
  public void reset() {
    number = 0;
    issuer.issued.set(0);
  }
  boolean repOK() { return issuer != null && number <= issuer.issued.get(); }
}
