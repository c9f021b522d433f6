// SPDX-License-Identifier: Apache-2.0
// A list with a count whose methods refuse null. Some fail in long lists.
import java.util.Objects;

public class Strict<E> {
  static class Node {
    int hash;
    Node next;
  }

  private Node first;
  private int size;

  boolean valid() { return size == length(first); }

  private int length(Node n) { return n == null ? 0 : 1 + length(n.next); }
  private void link(int hash) { Node n = new Node(); n.hash = hash; n.next = first; first = n; }

  private static void need(Object o) { if (o == null) throw new NullPointerException(); }

  public void add(E e) { Objects.requireNonNull(e); link(0); size++; }
  public void addNamed(String s) { Objects.requireNonNull(s, "s"); link(0); size++; }
  public void addThrowing(E e) { if (e == null) throw new NullPointerException("e"); link(0); size++; }
  public void addTwo(E a, E b) { Objects.requireNonNull(a); Objects.requireNonNull(b); link(0); size++; }

  public void earlyIfLong(E e) { int d = size > 20 ? 1 : 0; size += d; need(e); link(0); size += 1 - d; }
  public void earlyRequired(E e) {
    int d = size > 20 ? 1 : 0;
    size += d;
    Objects.requireNonNull(e);
    link(0);
    size += 1 - d;
  }
  public void ownField(E e) { Objects.requireNonNull(e); if (size == 20) Objects.requireNonNull(last().next); }
  public void ownByHelper(E e) { need(e); if (size == 20) need(last().next); }
  public void lost(E e) { if (size == 20) e = null; Objects.requireNonNull(e); }
  public void chosen(E e) { Objects.requireNonNull(size == 20 ? null : e); }
  public void lostInHelper(E e) { need(size == 20 ? null : e); }
  public void otherNull(E a, E b) { Objects.requireNonNull(a); if (size == 20 && b == null) size++; }
  public void afterRefusal(E e) { if (size < 20) Objects.requireNonNull(e); if (e == null) size++; }

  private Node last() { Node n = first; while (n.next != null) n = n.next; return n; }
}
