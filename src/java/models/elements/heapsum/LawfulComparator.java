// SPDX-License-Identifier: Apache-2.0
package heapsum;

/** Orders the elements and null by the traits that its mask selects, so each comparator has an order of its own. */
final class LawfulComparator implements java.util.Comparator<Object> {
  int mask;
  int rankOfNull;
  int size;

  @Override
  public int compare(Object left, Object right) {
    LawfulElement a = (LawfulElement) LawfulElement.admitted(left);
    LawfulElement b = (LawfulElement) LawfulElement.admitted(right);
    int x = a == null ? rankOfNull : a.traits & mask;
    int y = b == null ? rankOfNull : b.traits & mask;
    int any = size ^ (a == null ? 0 : a.asLeft) ^ (b == null ? 0 : b.asRight);
    if (x < y) return LawfulElement.below(any);
    return x > y ? LawfulElement.above(any) : 0;
  }
}
