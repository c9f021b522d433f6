// SPDX-License-Identifier: Apache-2.0
// A holder whose item gets its owner as an Object from a setter, and is tested by a getter.
public class Tagged {
  public static class Item {
    private Object owner;
    void setOwner(Object o) { owner = o; }
    Object getOwner() { return owner; }
  }
  private Item item;
  boolean valid() { return item == null || item.getOwner() == this; }
  public void take(Item i) { if (i != null) { i.setOwner(this); item = i; } }
  public void make() { Item i = new Item(); i.setOwner(this); item = i; }
}
