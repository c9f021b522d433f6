// SPDX-License-Identifier: Apache-2.0
// A station whose lines have two owner fields, and that reads the same one for all of them.
public class Station {
  abstract static class Line { Station start; Station end; int trains; }
  static final class Tram extends Line {}
  static final class Metro extends Line {}
  private Tram tram;
  private Metro metro;
  public boolean valid() {
    return (tram == null || (tram.start == this && tram.trains >= 0)) && (metro == null || metro.start == this);
  }
  public void run(int n) { if (tram != null && n >= 0) tram.trains = n; }
  public void extend(Station to) { if (metro != null) metro.end = to; }
}
