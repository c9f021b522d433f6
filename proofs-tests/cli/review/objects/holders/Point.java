// SPDX-License-Identifier: Apache-2.0
// A point with a constant of its class. No method writes a field of an existing point.
public final class Point {
  public static final Point ORIGIN = new Point(0);
  private final int x;

  private Point(int x) { this.x = x; }

  boolean valid() { return x >= 0; }

  public int x() { return x; }
}
