// SPDX-License-Identifier: Apache-2.0
import java.util.concurrent.atomic.AtomicInteger;

/** The constant of the enum has a public atomic number. */
public enum Limit {
  INSTANCE;
  public final AtomicInteger parts = new AtomicInteger(1);
  public int share() { return 100 / parts.get(); }
  boolean repOK() { return parts != null && parts.get() > 0; }
}
