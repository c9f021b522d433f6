// SPDX-License-Identifier: Apache-2.0
// A stack of items that know their stack, with stale slots above the size.
public class Slots {
  public static class Item { Slots owner; }
  private final Item[] items = new Item[2];
  private int size;
  boolean valid() {
    if (items == null || items.length != 2 || size < 0 || size > 2) return false;
    for (int i = 0; i < size; i++) if (items[i] == null || items[i].owner != this) return false;
    return size < 2 || items[0] != items[1];
  }
  public void push(Item i) { if (i != null && i.owner == null && size < 2) { i.owner = this; items[size++] = i; } }
  public void pop() { if (size > 0) items[--size].owner = null; }
  public void clear() { for (Item i : items) if (i != null) i.owner = null; size = 0; }
  public void clearLive() { while (size > 0) items[--size].owner = null; }
  public void undoPop() { if (size == 0 && items[0] != null) { items[0].owner = this; size = 1; } }
  public void steal(Item i) { if (i != null && size == 0) { i.owner = this; items[size++] = i; } }
}
