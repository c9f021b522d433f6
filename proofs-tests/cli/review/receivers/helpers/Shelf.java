// SPDX-License-Identifier: Apache-2.0
// A shelf whose local holds first the shelf and then its item.
class Item { Shelf shelf; int weight; }
public class Shelf extends Item {
  Item item;
  int limit;
  public boolean valid() {
    Item at = this;
    if (at.weight < 0) return false;
    at = item;
    return at == null || (at.shelf == this && at.weight <= limit);
  }
  public void load(int to) { if (to >= 0 && item != this) weight = to; }
  public void brace(int to) { if (to > limit) limit = to; }
}
