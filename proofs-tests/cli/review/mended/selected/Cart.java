// SPDX-License-Identifier: Apache-2.0
// Two carts may hold one item, and each of them knows only its own total.
public class Cart {
  private Item item;
  private int total;
  boolean valid() { return item == null ? total == 0 : total == item.price; }
  public void put(Item it) { if (it != null) { item = it; total = it.price; } }
  public void reprice(Item it, int to) { if (it != null) { it.price = to; if (it == item) total = to; } }
  public void repriceBySetter(Item it, int to) { if (it != null) { it.setPrice(to); if (it == item) total = to; } }
  public void repriceRarely(Item it, int code) { if (it != null && it != item && code * 40503 == 1234567) it.price = 1; }
  public void view(Item it) { if (it != null) it.views = 1; }
  public void repriceOwn(int to) { if (item != null) { item = new Item(to); total = to; } }
}
