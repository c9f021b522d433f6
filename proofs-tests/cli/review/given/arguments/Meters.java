// SPDX-License-Identifier: Apache-2.0
// Nodes that count in an object of the JDK.
import java.util.concurrent.atomic.AtomicInteger;
public class Meters {
  static class Meter { final AtomicInteger used = new AtomicInteger(); }
  Meter main;
  int quota;
  public boolean valid() { return main == null || (main.used != null && main.used.get() <= quota); }
  public void exhaust(Meter m) { if (m != null && m.used != null) m.used.set(quota); }
  public void exhaustMain() { if (main != null) main.used.set(quota); }
  public void report(AtomicInteger out) { if (out != null && main != null) out.set(main.used.get()); }
  public void overrun(Meter m) { if (m != null && m.used != null) m.used.set(Integer.MAX_VALUE); }
}
