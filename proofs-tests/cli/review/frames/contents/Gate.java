// SPDX-License-Identifier: Apache-2.0
// Lanes that hold a counter and a flag of the JDK.
import java.util.concurrent.atomic.*;
public class Gate {
  static class Lane { AtomicLong passed; AtomicBoolean open; }
  Lane lane;
  long quota;
  boolean locked;
  public boolean valid() { return lane == null || (lane.passed != null && lane.open != null && lane.passed.get() <= quota && !(locked && lane.open.get())); }
  public void pass(Lane l) { if (l != null && l.passed != null && l.passed.get() < quota) l.passed.incrementAndGet(); }
  public void passAlways(Lane l) { if (l != null && l.passed != null) l.passed.incrementAndGet(); }
  public void open(Lane l) { if (!locked && l != null && l.open != null) l.open.set(true); }
  public void close(Lane l) { if (l != null && l.open != null) l.open.set(false); }
  public void passOwn() { if (lane != null && lane.passed.get() < quota) lane.passed.incrementAndGet(); }
  public void count(AtomicLong total) { if (total != null) total.incrementAndGet(); }
  public long left(Lane l) { return l == null || l.passed == null ? 0 : quota - l.passed.get(); }
}
