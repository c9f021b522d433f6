// SPDX-License-Identifier: Apache-2.0
// A route whose constructors and factories take stops.
public class Route {
  static class Stop { int minutes; int visits; Stop next; }
  Stop first;
  public boolean valid() { for (Stop s = first; s != null; s = s.next) if (s.minutes <= 0) return false; return true; }
  public Route() {}
  public Route(Stop s) { if (s != null && s.minutes > 0) { first = new Stop(); first.minutes = s.minutes; s.visits++; } }
  public Route(Stop s, int minutes) { if (s != null) { s.minutes = minutes; s.next = null; first = s; } }
  public Route(Stop s, boolean cut) { if (s != null && s.minutes > 0) { s.next = null; first = s; } }
  public Route(Route from, Stop s) { if (s != null) s.minutes = 0; }
  public Route(Stop[] all) { if (all != null && all.length > 0 && all[0] != null) all[0].minutes--; }
  public static Route of(int minutes) { Route r = new Route(); if (minutes > 0) { r.first = new Stop(); r.first.minutes = minutes; } return r; }
  public static Route wrap(Stop s) { Route r = new Route(); r.first = s; return r; }
  public static Route single(Stop s) { Route r = new Route(); if (s != null && s.minutes > 0 && s.next == null) r.first = s; return r; }
  public static Route halve(Stop s) { Route r = new Route(); if (s != null && s.minutes > 0) { r.first = new Stop(); r.first.minutes = s.minutes; s.minutes /= 2; } return r; }
  public static void skip(Route r, Stop s) { if (s != null) s.minutes = 0; }
  public static void shorten(Route r, Stop s) { if (s != null && s.minutes > 1) s.minutes--; }
  public static void prepend(Route r, Stop s) { if (r != null && s != null) { Stop c = new Stop(); c.minutes = s.minutes; c.next = r.first; r.first = c; } }
}
