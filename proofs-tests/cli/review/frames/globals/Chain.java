// SPDX-License-Identifier: Apache-2.0
// A list that ends at a static sentinel, whose length the invariant reads.
public class Chain {
  static class Link { int length; int hits; Link next; }
  static final Link END = new Link();
  Link head = END;
  public boolean valid() { for (Link l = head; l != END; l = l.next) if (l == null || l.next == null || l.length != l.next.length + 1 || l.length <= 0) return false; return true; }
  public void pop() { if (head != END) head = head.next; }
  public void clear() { head = END; }
  public void miss() { if (head == END) END.hits++; }
  public void stretchEnd() { END.length = 5; }
  public void stretchIfEmpty() { if (head == END) END.length = 5; }
  public void stretchHead() { if (head == END) head.length = 5; }
  public void stretch(Link l) { if (l == END) l.length = 5; }
  public static Chain fresh() { END.length = 5; return new Chain(); }
  public void dropEnd() { head = null; }
}
