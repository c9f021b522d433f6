// SPDX-License-Identifier: Apache-2.0
// A holder whose checker tests the owner of its item with equals.
public class Equal {
  public static class Item {
    private Equal owner;
  }

  private Item item;

  boolean valid() { return item == null || equals(item.owner); }

  public void take(Item i) { if (i != null) { i.owner = this; item = i; } }

  public void takeFree(Item i) { if (i != null && i.owner == null) { i.owner = this; item = i; } }
}
