// SPDX-License-Identifier: Apache-2.0
// A sound list with static nodes and an iterator, which it uses to fill a new list.
import java.util.Iterator;

public class Sack implements Iterable<String> {
  static class Node {
    int hash;
    Node next;
  }

  private Node first;
  private int size;

  boolean valid() { return size == length(first); }

  private int length(Node n) { return n == null ? 0 : 1 + length(n.next); }

  public void add() { Node n = new Node(); n.next = first; first = n; size++; }
  public Sack reversed() { Sack b = new Sack(); for (String s : this) b.add(); return b; }

  public Iterator<String> iterator() {
    return new Iterator<String>() {
      private Node at = first;

      public boolean hasNext() { return at != null; }
      public String next() { at = at.next; return "a"; }
    };
  }
}
