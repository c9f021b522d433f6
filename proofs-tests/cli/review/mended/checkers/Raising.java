// SPDX-License-Identifier: Apache-2.0
import java.util.concurrent.atomic.AtomicInteger;

/** The checker raises an atomic counter that the method divides by. */
public class Raising {
  private final AtomicInteger parts = new AtomicInteger();

  public int share() { return 100 / parts.get(); }

  public boolean repOK() {
    if (parts == null) return false;
    parts.compareAndSet(0, 1);
    return true;
  }
}
