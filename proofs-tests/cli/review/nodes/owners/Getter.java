// SPDX-License-Identifier: Apache-2.0
// A holder whose checker tests the owner of its item through a getter.
public class Getter {
  public static class Item {
    private Getter owner;

    Getter getOwner() { return owner; }
  }

  private Item item;

  boolean valid() { return item == null || item.getOwner() == this; }

  public void take(Item i) { if (i != null) { i.owner = this; item = i; } }

  public void takeFree(Item i) { if (i != null && i.owner == null) { i.owner = this; item = i; } }
}
