// SPDX-License-Identifier: Apache-2.0
// A list with a cap, whose factories take the cap and an item.
public class Budget {
  static class Item { int cost; Item next; Item(int cost, Item next) { this.cost = cost; this.next = next; } }
  Item items;
  int cap;
  public boolean valid() { for (Item i = items; i != null; i = i.next) if (i.cost > cap) return false; return true; }
  public Budget(int cap) { this.cap = cap; }
  public Budget(Budget like, Item i) { if (like != null) cap = like.cap; if (i != null && i.cost <= cap) items = new Item(i.cost, null); }
  public Budget(int cap, Item i) { this.cap = cap; if (i != null) { i.cost = cap; items = new Item(cap, null); } }
  public static Budget around(Item i) { Budget b = new Budget(i == null ? 0 : i.cost); if (i != null) b.items = new Item(i.cost, null); return b; }
  public static Budget below(Item i) { Budget b = new Budget(i == null ? 0 : i.cost - 1); if (i != null) b.items = new Item(i.cost, null); return b; }
  public static Budget bump(Budget unused, Item i) { if (i != null) i.cost++; return new Budget(0); }
  public static Budget relink(int cap, Item a, Item b) { if (a != null && b != null) a.next = b; return new Budget(cap); }
}
