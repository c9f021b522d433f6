// SPDX-License-Identifier: Apache-2.0
// A list without owners whose amounts have a limit for each list.
public class Bids {
  static class Node { int amount; int views; Node next; }
  Node head;
  int limit;
  public boolean valid() { for (Node n = head; n != null; n = n.next) if (n.amount < 0 || n.amount > limit) return false; return limit >= 0; }
  public void push(int a) { if (a < 0 || a > limit) return; Node n = new Node(); n.amount = a; n.next = head; head = n; }
  public void pushCopy(Node from) { if (from != null) push(from.amount); }
  public void raise(Node n) { if (n != null) n.amount = limit; }
  public void zero(Node n) { if (n != null) n.amount = 0; }
  public void negate(Node n) { if (n != null) n.amount = -1; }
  public void view(Node n) { if (n != null && head != null) n.views = limit; }
  public void cut(Node n) { if (n != null) n.next = null; }
  public void raiseNext(Node n) { if (n != null && n.next != null) n.next.amount = limit; }
  public void raiseFirst(Node[] all) { if (all != null && all.length > 0 && all[0] != null) all[0].amount = limit; }
  public void raiseObject(Object o) { if (o instanceof Node) ((Node) o).amount = limit; }
  public void raiseLater(Node n) { if (n == null) return; Runnable r = () -> n.amount = limit; r.run(); }
  public void raiseCloned(Node[] all) { if (all == null || all.length != 1) return; Node n = all.clone()[0]; if (n != null) n.amount = limit; }
  public void raiseCopied(Node[] all) { if (all == null || all.length != 1) return; Node[] c = new Node[1]; System.arraycopy(all, 0, c, 0, 1); if (c[0] != null) c[0].amount = limit; }
  public static void raiseIn(Bids b, Node n) { if (b != null && n != null) n.amount = b.limit; }
  public void firstInto(int[] out) { if (out != null && out.length > 0 && head != null) out[0] = head.amount; }
  public void headInto(Node[] out) { if (out != null && out.length > 0) out[0] = head; }
}
