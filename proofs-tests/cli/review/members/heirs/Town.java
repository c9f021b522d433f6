// SPDX-License-Identifier: Apache-2.0
// A town whose roads and rails inherit both of their ends.
public class Town {
  abstract static class Route { Town from; Town to; int load; }
  static final class Road extends Route {}
  static final class Rail extends Route {}
  private Road roadOut;
  private Rail railIn;
  private Road roadIn;
  private Rail railOut;
  private int limit;
  public boolean valid() {
    if (roadOut != null && roadOut.from != this) return false;
    if (railIn != null && (railIn.to != this || railIn.load > limit)) return false;
    if (roadIn != null && (roadIn.to != this || roadIn.load > limit)) return false;
    return railOut == null || railOut.from == this;
  }
  public void pave(Town other) {
    if (other == null || roadOut != null || other.roadIn != null) return;
    Road r = new Road(); r.from = this; r.to = other; r.load = other.limit;
    roadOut = r; other.roadIn = r;
  }
  public void send(int load) { if (roadOut != null && load <= limit) roadOut.load = load; }
  public void close() { if (roadOut != null && roadOut != roadIn) { roadOut.to = null; roadOut = null; } }
  public void raise(int to) { if (to > limit) limit = to; }
}
