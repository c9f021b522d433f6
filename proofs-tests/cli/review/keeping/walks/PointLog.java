// SPDX-License-Identifier: Apache-2.0
// A log of objects that callers build. The growth beyond 24 entries is wrong.
public class PointLog {
  private Object[] items = new Object[24];
  private int size;

  public static final class Point {
    public Point(int x) {}
  }

  public void add(Point value) {
    if (size > items.length) items = java.util.Arrays.copyOf(items, 2 * size);
    items[size++] = value;
  }
}
