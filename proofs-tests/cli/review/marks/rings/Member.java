// SPDX-License-Identifier: Apache-2.0
// A ring of at most one node around a header, which each node names as its list.
public class Member {
  public static final class Node { private Node list; private Node next; private Node prev; private int v; }
  private final Node header = new Node();
  public Member() { header.next = header; header.prev = header; }
  public boolean valid() {
    Node n = header.next;
    return n != null && header.prev == n && n.next == header && (n == header || n.list == header);
  }
  public void put(int v) { Node n = new Node(); n.v = v; link(n); }
  private void link(Node n) { n.list = header; n.next = header; n.prev = header; header.next = n; header.prev = n; }
  public Node peek() { return header.next == header ? null : header.next; }
  public void take(Node n) { if (n != null) link(n); }
  public void clear() { header.next = header; header.prev = header; }
}
