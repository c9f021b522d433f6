// SPDX-License-Identifier: Apache-2.0
// A box whose two kinds of node each have one owner.
public class Kinds {
  public static final class Lid { private Kinds box; private int weight; }
  public static final class Base { private Kinds home; private int weight; }
  private Lid lid;
  private Base base;
  public boolean valid() {
    if (lid != null && (lid.box != this || lid.weight < 0)) return false;
    return base == null || (base.home == this && base.weight >= 0);
  }
  public void build() {
    lid = new Lid(); lid.box = this; lid.weight = 1; base = new Base(); base.home = this; base.weight = 2;
  }
  public Lid peek() { return lid; }
  public void take(Lid n) { if (n != null && n.weight >= 0) { n.box = this; lid = n; } }
  public void lighten() { if (lid != null) lid.weight = 0; }
  public void clear(Base b) { if (b != null && b.home == this) b.weight = 0; }
  public void spoil(Base b) { if (b != null && b != base) b.weight = -1; }
}
