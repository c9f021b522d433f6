// SPDX-License-Identifier: Apache-2.0
// A cart that overrides the check of its base class, and owns a line.
class Record { Record source; int id; public boolean valid() { return id >= 0 && source != this; } }
public class Cart extends Record {
  static final class Line { Cart cart; int count; }
  Line line;
  @Override public boolean valid() { return super.valid() && (line == null || (line.cart == this && line.count > 0)); }
  public void save(int key) { if (key >= 0) id = key; }
  public void more() { if (line != null && line.count < 9) line.count++; }
  public void fewer() { if (line != null) line.count--; }
  public void set(Line l, int n) { if (l != null && l.cart == this && n > 0) l.count = n; }
  public void zero(Line l) { if (l != null && l != line) l.count = 0; }
}
