// SPDX-License-Identifier: Apache-2.0
// A holder whose item knows it as an Object, through a setter and equals.
public class Typed {
  public static class Item { Object owner; void attach(Object o) { owner = o; } }
  private Item item;
  boolean valid() { return item == null || equals(item.owner); }
  public void take(Item i) { if (i != null) { i.attach(this); item = i; } }
  public void takeFree(Item i) { if (i != null && i.owner == null) { i.attach(this); item = i; } }
  public void make() { Item i = new Item(); i.attach(this); item = i; }
}
