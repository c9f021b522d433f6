// SPDX-License-Identifier: Apache-2.0
// A list with a count whose methods use an element inside a try.
public class Guarded<E> {
  static class Node {
    int hash;
    Node next;
  }

  private Node first;
  private int size;

  boolean valid() { return size == length(first); }

  private int length(Node n) { return n == null ? 0 : 1 + length(n.next); }
  private void link(int hash) { Node n = new Node(); n.hash = hash; n.next = first; first = n; }

  private boolean busy;

  public void add(E e) { busy = true; try { link(e.hashCode()); size++; } finally { busy = false; } }
  public void undone(E e) { size++; try { link(e.hashCode()); } catch (RuntimeException x) { size--; throw x; } }
  public void locked(E e) { synchronized (this) { link(e.hashCode()); size++; } }

  public void countsAnyway(E e) { try { link(e.hashCode()); } finally { size++; } }
  public void notUndone(E e) { size++; try { link(e.hashCode()); } catch (RuntimeException x) { throw x; } }
  public void second(E e) { try { first.hash = e.hashCode(); } finally { busy = false; } }
  public void afterwards(E e) { try { link(e.hashCode()); size++; first.next.hash = 0; } finally { busy = false; } }
  public void divides(E e) { try { link(e.hashCode() / size); size++; } finally { busy = false; } }
  public void inFinally(E e) { try { link(e.hashCode()); size++; } finally { first.hash = 0; } }
  public void deep(E e) {
    try { link(e.hashCode()); size++; if (size == 9) first = null; first.hash = 0; } finally { busy = false; }
  }
  public void casts(E e) { try { link(e.hashCode() + ((String) e).length()); size++; } finally { busy = false; } }
  public void throwsToo(E e) {
    try { link(e.hashCode()); size++; if (size == 2) throw new AssertionError(); } finally { busy = false; }
  }
}
