// SPDX-License-Identifier: Apache-2.0
// A holder whose checker tests the owner of its item by a method that takes an Object.
public class Loose {
  public static class Item {
    private Loose owner;

    boolean isHeldBy(Object o) { return owner == o; }
  }

  private Item item;

  boolean valid() { return item == null || item.isHeldBy(this); }

  public void take(Item i) { if (i != null) { i.owner = this; item = i; } }

  public void takeFree(Item i) { if (i != null && i.owner == null) { i.owner = this; item = i; } }
}
