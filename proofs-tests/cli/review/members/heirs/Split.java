// SPDX-License-Identifier: Apache-2.0
// A slot with one checker for the owner of its item, and one for the weight.
public class Split {
  public static final class Item { private Split slot; private int weight; }
  private Item item;
  public boolean valid() { return item == null || item.slot == this; }
  public boolean light() { return item == null || item.weight <= 10; }
  public Item fill() { item = new Item(); item.slot = this; return item; }
  public void load(Item i) { if (i != null && i != item) i.weight = 11; }
  public void steal(Item i) { if (i != null) { i.slot = this; i.weight = 0; item = i; } }
}
