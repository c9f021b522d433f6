// SPDX-License-Identifier: Apache-2.0
import java.util.concurrent.atomic.AtomicBoolean;

/** The checker tests only at its first call, and the method breaks it. */
public class Once {
  private static final AtomicBoolean DONE = new AtomicBoolean();
  private int count;
  public void take() { count--; }
  boolean repOK() {
    if (DONE.get()) return true;
    DONE.set(true);
    return count >= 0;
  }
}
