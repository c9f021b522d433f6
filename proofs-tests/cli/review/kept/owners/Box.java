// SPDX-License-Identifier: Apache-2.0
/** The corner is a mutable part that only leaves as a copy. */
public class Box {
  public static final class Point {
    int x;
    Point(int x) { this.x = x; }
    public int x() { return x; }
  }

  private final Point low = new Point(0), high = new Point(0);

  public void include(Point p) {
    if (p == null) return;
    if (p.x < low.x) low.x = p.x;
    if (p.x > high.x) high.x = p.x;
  }

  public Point low() { return new Point(low.x); }

  public boolean repOK() { return low != null && high != null && low != high && low.x <= high.x; }
}
