// SPDX-License-Identifier: Apache-2.0
// A holder whose checker tests the owner of its item in a local variable.
public class Local {
  public static class Item {
    private Local owner;
  }

  private Item item;

  boolean valid() {
    if (item == null) return true;
    Local owner = item.owner;
    return owner == this;
  }

  public void take(Item i) { if (i != null) { i.owner = this; item = i; } }

  public void takeFree(Item i) { if (i != null && i.owner == null) { i.owner = this; item = i; } }
}
