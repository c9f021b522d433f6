// SPDX-License-Identifier: Apache-2.0
// A desk that gets the desk below it from a helper in another file.
public class Desk {
  Desk above;
  Desk below;
  int rank;
  public boolean valid() { Desk d = Desks.below(this); return d == null || (d.above == this && d.rank <= rank); }
  public void promote(int to) { if (to > rank) rank = to; }
  public void clear() { below = null; }
}
