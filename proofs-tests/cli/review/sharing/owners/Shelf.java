// SPDX-License-Identifier: Apache-2.0
// A holder of one item, with correct tests of the owner in several forms.
public class Shelf {
  public static class Item { Shelf owner; int weight; }
  private Item item;
  boolean valid() { return item == null || (item.owner == this && item.weight >= 0); }
  public void put(Item i) { if (i != null && i.owner == null) { i.owner = this; i.weight = 1; item = i; } }
  public void putThenSet(Item i) { if (i != null && i.owner == null) { item = i; item.owner = this; item.weight = 1; } }
  public void flagged(Item i) { if (i == null) return; boolean mine = i.owner == this; if (mine) i.weight = 2; }
  public void aliased(Item i) { Item j = i; if (j != null && j.owner == this) j.weight = 2; }
  public void identical(Item i) { if (i != null && i == item) i.weight = 2; }
  public void cast(Object o) { if (o instanceof Item i && i.owner == this) i.weight = 2; }
  public void required(Item i) { if (java.util.Objects.requireNonNull(i).owner == this) i.weight = 2; }
}
