// SPDX-License-Identifier: Apache-2.0
// A holder whose item names it by a token and not by a reference.
public class Token {
  public static class Item { Object key; }
  private final Object key = new Object();
  private Item item;
  boolean valid() { return key != null && (item == null || item.key == key); }
  public void takeFree(Item i) { if (i != null && i.key == null) { i.key = key; item = i; } }
  public void drop() { if (item != null) item.key = null; item = null; }
}
