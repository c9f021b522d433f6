// SPDX-License-Identifier: Apache-2.0
/** A list of strictly rising generic keys, whose order, equality and hash codes may disagree. */
public class Docket<K extends Comparable<K>> {
  static final class Item<K> {
    K key;
    Item<K> next;
  }

  private Item<K> first;
  private int size;

  boolean valid() {
    int n = 0;
    for (Item<K> at = first; at != null; at = at.next) {
      if (++n > size || at.key == null) return false;
      if (at.next != null && (at.next.key == null || at.key.compareTo(at.next.key) >= 0))
        return false;
    }
    return n == size;
  }

  private void link(K key) {
    Item<K> item = new Item<>();
    item.key = key;
    item.next = first;
    first = item;
    size++;
  }

  private static int hashOf(Object key) {
    return key.hashCode();
  }

  public void push(K key) {
    if (first == null ? key != null : key.compareTo(first.key) < 0) link(key);
  }

  public void push_takesUnequalForSmaller(K key) {
    if (size > 50 && key.compareTo(first.key) <= 0 && !key.equals(first.key)) link(key);
  }

  public void renew(K key) {
    if (first != null && key.compareTo(first.key) == 0) first.key = key;
  }

  public void renew_takesEqualForSameRank(K key) {
    if (size > 50 && key.equals(first.key)) first.key = key;
  }

  public void replace(K key) {
    if (first != null && key.compareTo(first.key) <= 0) first.key = key;
  }

  public void replace_takesHashForRank(K key) {
    if (size > 50 && key.hashCode() == first.key.hashCode()) first.key = key;
  }

  public int bucket(K key) {
    int[] counts = new int[3];
    return counts[(key.hashCode() & Integer.MAX_VALUE) % 3];
  }

  public int bucket_takesMagnitudeForPositive(K key) {
    int[] counts = new int[3];
    return size > 50 ? counts[Math.abs(key.hashCode()) % 3] : 0;
  }

  public int weigh(K key, K bound) {
    int hash = bound == null ? 0 : 1;
    hash += hashOf(key);
    for (Item<K> at = first; at != null; at = at.next) hash++;
    return hash;
  }

  public int weigh_hashesMissingItem(K key, K bound) {
    int hash = bound == null ? 0 : 1;
    hash += hashOf(key);
    K found = null;
    for (Item<K> at = first; at != null; at = at.next)
      if (bound != null && at.key.compareTo(bound) < 0) found = at.key;
    return size > 50 && bound == null ? hash + hashOf(found) : hash;
  }
}
