// SPDX-License-Identifier: Apache-2.0
// A meter with a builder of text and an atomic counter, and a link to another meter.
import java.util.concurrent.atomic.AtomicInteger;

public class Meter {
  private final StringBuilder text = new StringBuilder();
  private final AtomicInteger used = new AtomicInteger();
  private Meter twin;

  boolean valid() { return text != null && used != null && text.length() <= 2 && used.get() >= 0; }

  public void mark() { if (twin != null && twin.text != null && twin.text != text) twin.text.append('x'); }
  public void release() { if (twin != null && twin.used != null && twin.used != used) twin.used.decrementAndGet(); }
  public void reset() { used.set(0); }
}
