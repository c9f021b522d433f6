// SPDX-License-Identifier: Apache-2.0
// A list whose nodes have this owner or none.
public class Tray {
  static class Item { Tray tray; int weight; Item next; }
  Item head;
  int max;
  public boolean valid() { for (Item i = head; i != null; i = i.next) if ((i.tray != null && i.tray != this) || i.weight > max) return false; return true; }
  public void loadFree(Item i) { if (i != null && i.tray == null) i.weight = max; }
  public void loadOwn(Item i) { if (i != null && i.tray == this) i.weight = max; }
}
