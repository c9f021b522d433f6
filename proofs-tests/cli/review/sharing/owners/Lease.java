// SPDX-License-Identifier: Apache-2.0
// A holder whose item counts only while a flag is set.
public class Lease {
  public static class Item { Lease owner; }
  private Item item;
  private boolean held;
  boolean valid() { return !held || (item != null && item.owner == this); }
  public void take(Item i) { if (i != null && i.owner == null) { i.owner = this; item = i; held = true; } }
  public void release() { if (held) { item.owner = null; held = false; } }
  public void close() { if (item != null) item.owner = null; held = false; }
  public void renew() { if (item != null) { item.owner = this; held = true; } }
  public void forget() { item = null; held = false; }
}
