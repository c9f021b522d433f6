// SPDX-License-Identifier: Apache-2.0
// A list with a count. Some methods raise the count before a null element makes them fail.
public class Tags<E extends Comparable<E>> {
  static class Node {
    int hash;
    Node next;
  }

  private Node first;
  private int size;

  boolean valid() { return size == length(first); }

  private int length(Node n) { return n == null ? 0 : 1 + length(n.next); }
  private void link(int hash) { Node n = new Node(); n.hash = hash; n.next = first; first = n; }
  private static int spread(Object o) { return o.hashCode(); }

  public void add(E e) { link(e.hashCode()); size++; }
  public void addSpread(E e) { link(spread(e)); size++; }
  public void addObject(Object o) { link(o.hashCode()); size++; }
  public void addLess(E a, E b) { if (b != null && a.compareTo(b) < 0) { link(0); size++; } }

  public void early(E e) { size++; link(e.hashCode()); }
  public void earlySpread(E e) { size++; link(spread(e)); }
  public void earlyCompared(E a, E b) { if (b != null) { size++; link(a.compareTo(b)); } }
  public <T> void earlyOwnVariable(T t) { size++; link(t.hashCode()); }
  public void earlyString(String s) { size++; link(s.length()); }
  public <N extends Number> void earlyNumber(N n) { size++; link(n.hashCode()); }
  public void earlyArray(Object[] all) { if (all != null && all.length > 0) { size++; link(all[0].hashCode()); } }
  public void earlyCast(Object o) { if (o == null || o instanceof String) { size++; link(((String) o).length()); } }
  public void earlyLocked(Object lock) { size++; synchronized (lock) { link(0); } }
  public void replaceFirst(E e) { if (first != null) { first = first.next; link(e.hashCode()); } }
  public void swallowed(E e) { size++; try { link(e.hashCode()); } catch (NullPointerException x) { return; } }
  public Tags<E> with(E e) { size++; link(e.hashCode()); return this; }

  // From six nodes on, the count is raised too early.
  public void earlyIfLong(Object o) {
    int early = size >= 6 ? 1 : 0;
    size += early;
    link(o.hashCode());
    size += 1 - early;
  }

  // In a list of six nodes, the element is lost before its use.
  public void losesElement(E e) { E used = size == 6 ? null : e; link(used.hashCode()); size++; }

  public void losesInPlace(E e) { if (size == 6) e = null; link(e.hashCode()); size++; }
}
