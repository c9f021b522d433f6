// SPDX-License-Identifier: Apache-2.0
import java.util.concurrent.atomic.AtomicInteger;

/** Only the checker sets a number in a static array of atomics. */
public class Rowed {
  private static final AtomicInteger[] SCALES = {new AtomicInteger()};
  private int count;
  public int scaled() { return count / SCALES[0].get(); }
  boolean repOK() {
    SCALES[0].set(10);
    return count >= 0;
  }
}
