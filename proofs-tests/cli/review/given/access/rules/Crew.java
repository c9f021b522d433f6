// SPDX-License-Identifier: Apache-2.0
// An invariant and methods whose helpers are in another file.
public class Crew {
  static class Hand { Crew crew; int hours; }
  Hand first;
  int max;
  public boolean valid() { return Rules.fits(this, Rules.first(this)); }
  public void bookFirst() { if (first != null) Rules.book(first, max); }
  public void bookOwn(Hand h) { if (h != null && h.crew == this) Rules.book(h, max); }
  public void bookAny(Hand h) { if (h != null) Rules.book(h, max); }
  public void hire(Hand h) { if (h != null && h.crew == null) { h.crew = this; h.hours = max; first = h; } }
  public void hireTired(Hand h) { if (h != null && h.crew == null) { h.crew = this; first = h; } }
}
