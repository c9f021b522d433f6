// SPDX-License-Identifier: Apache-2.0
import java.util.concurrent.atomic.AtomicInteger;

/** Only the checker sets the static number that the method reads through a field. */
public class Borrowed {
  private static final AtomicInteger SCALE = new AtomicInteger();
  private final AtomicInteger scale = SCALE;
  private int count;
  public int scaled() { return count / scale.get(); }
  boolean repOK() {
    SCALE.set(10);
    return count >= 0 && scale == SCALE;
  }
}
