// SPDX-License-Identifier: Apache-2.0
// A holder whose checker tests the owner of its item with Objects.equals.
import java.util.Objects;

public class Nullsafe {
  public static class Item {
    private Nullsafe owner;
  }

  private Item item;

  boolean valid() { return item == null || Objects.equals(item.owner, this); }

  public void take(Item i) { if (i != null) { i.owner = this; item = i; } }

  public void takeFree(Item i) { if (i != null && i.owner == null) { i.owner = this; item = i; } }
}
