// SPDX-License-Identifier: Apache-2.0
import java.util.Comparator;

/** A list in the order of a comparator, which may accept null. */
public class Podium<K extends Comparable<K>> {
  static final class Place<K> {
    K key;
    Place<K> next;
  }

  private final Comparator<K> order;
  private Place<K> first;
  private int size;

  public Podium(Comparator<K> order) {
    this.order = order;
  }

  boolean valid() {
    if (order == null) return false;
    int n = 0;
    for (Place<K> p = first; p != null; p = p.next)
      if (++n > size || p.next != null && order.compare(p.key, p.next.key) > 0) return false;
    return n == size;
  }

  private void link(K key) {
    Place<K> p = new Place<>();
    p.key = key;
    p.next = first;
    first = p;
    size++;
  }

  public void push(K key) {
    if (key != null && (first == null || order.compare(key, first.key) <= 0)) link(key);
  }

  public void push_usesNaturalOrder(K key) {
    if (key != null && size > 50 && first.key != null && key.compareTo(first.key) <= 0) link(key);
  }

  /** Leaves the first place without a key, if the order puts null first. */
  public void vacate() {
    if (first != null && order.compare(null, first.key) <= 0) first.key = null;
  }

  public int hash() {
    return first == null || first.key == null ? 0 : first.key.hashCode();
  }

  public int hash_takesPlaceForFilled() {
    return size > 50 ? first.key.hashCode() : 0;
  }

  public void lead(K key, Comparator<K> judge) {
    if (key != null && judge == order && size > 0 && judge.compare(key, first.key) <= 0) link(key);
  }

  public void lead_trustsOtherComparator(K key, Comparator<K> judge) {
    if (key != null && judge != null && size > 50 && judge.compare(key, first.key) <= 0) link(key);
  }

  public void tie(K key) {
    if (key != null && size > 0 && order.compare(first.key, key) >= 0) link(key);
  }

  public void tie_takesMagnitudesForEqual(K key) {
    if (key == null || size <= 50) return;
    int forth = order.compare(key, first.key), back = order.compare(first.key, key);
    if (forth <= 0 || forth != -back) link(key);
  }
}
