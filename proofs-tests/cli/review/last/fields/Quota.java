// SPDX-License-Identifier: Apache-2.0
import java.util.concurrent.atomic.AtomicInteger;

/** The singleton has a public atomic number. */
public class Quota {
  public static final Quota INSTANCE = new Quota();
  private Quota() {}
  public final AtomicInteger parts = new AtomicInteger(1);
  public int share() { return 100 / parts.get(); }
  boolean repOK() { return parts != null && parts.get() > 0; }
}
