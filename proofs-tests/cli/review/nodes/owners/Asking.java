// SPDX-License-Identifier: Apache-2.0
// A holder whose checker tests the owner of its item by a method of the item.
public class Asking {
  public static class Item {
    private Asking owner;

    boolean isIn(Asking o) { return owner == o; }
  }

  private Item item;

  boolean valid() { return item == null || item.isIn(this); }

  public void take(Item i) { if (i != null) { i.owner = this; item = i; } }

  public void takeFree(Item i) { if (i != null && i.owner == null) { i.owner = this; item = i; } }
}
