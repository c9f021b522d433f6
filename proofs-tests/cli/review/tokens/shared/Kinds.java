// SPDX-License-Identifier: Apache-2.0
// Two classes of nodes with one owner each.
public class Kinds {
  private static final class Head { Kinds table; int width; }
  private static final class Row { Kinds parent; int width; }
  private Head head;
  private Row row;
  public boolean valid() {
    return (head == null || (head.table == this && head.width >= 0)) && (row == null || row.parent == this);
  }
  public void open() { Head h = new Head(); h.table = this; head = h; Row r = new Row(); r.parent = this; row = r; }
  public void widen(int w) { if (head != null && w >= 0) head.width = w; }
  public void mark(int w) { if (row != null) row.width = w; }
  public void spoil(int w) { if (head != null) head.width = w; }
}
