// SPDX-License-Identifier: Apache-2.0
// A router that tells the subclasses of its cables apart by casts.
public class Router {
  abstract static class Cable { Router source; Router sink; int rate; }
  static final class Copper extends Cable {}
  static final class Fibre extends Cable {}
  private Cable out;
  private Cable in;
  private int limit;
  public boolean valid() {
    if (out instanceof Copper c && c.source != this) return false;
    if (out instanceof Fibre f && f.source != this) return false;
    return !(in instanceof Fibre g) || (g.sink == this && g.rate <= limit);
  }
  public void send(int rate) { if (out != null && rate <= limit) out.rate = rate; }
  public void unplug() { out = null; }
}
