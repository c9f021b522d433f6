// SPDX-License-Identifier: Apache-2.0
// A city like Town, whose checker reads both ends of a road first.
public class City {
  abstract static class Route { City from; City to; int load; }
  static final class Road extends Route {}
  static final class Rail extends Route {}
  private Road roadOut;
  private Road roadIn;
  private Rail railOut;
  private Rail railIn;
  private int limit;
  public boolean valid() {
    if (roadOut != null && roadOut.from != this) return false;
    if (roadIn != null && (roadIn.to != this || roadIn.load > limit)) return false;
    if (railOut != null && railOut.from != this) return false;
    return railIn == null || (railIn.to == this && railIn.load <= limit);
  }
  public void send(int load) { if (roadOut != null && load <= limit) roadOut.load = load; }
}
