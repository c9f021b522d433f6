// SPDX-License-Identifier: Apache-2.0
import java.util.concurrent.atomic.AtomicInteger;

/** Only the checker sets the static number that the method needs. */
public class Atomic {
  private static final AtomicInteger SCALE = new AtomicInteger();
  private int count;
  public int scaled() {
    return count / SCALE.get();
  }
  boolean repOK() {
    SCALE.set(10);
    return count >= 0;
  }
}
