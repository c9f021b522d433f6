// SPDX-License-Identifier: Apache-2.0
import java.util.concurrent.atomic.AtomicReference;

/** Only the checker sets the static reference that the method needs. */
public class Referenced {
  private static final AtomicReference<String> UNIT = new AtomicReference<>();
  private int count;
  public int width() { return UNIT.get().length(); }
  boolean repOK() {
    UNIT.compareAndSet(null, "cm");
    return count >= 0;
  }
}
