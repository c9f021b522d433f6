// SPDX-License-Identifier: Apache-2.0
// A stack that takes its nodes from a static pool, and has a static mark.
public class Pooled {
  static class Node { int value; int uses; Node next; }
  static Node pool;
  static Node last;
  static final Node SCRATCH = new Node();
  static final int[] CALLS = new int[1];
  Node top;
  public boolean valid() { for (Node n = top; n != null; n = n.next) if (n.value < 0) return false; return true; }
  public void push(int v) { if (v < 0) return; Node n = new Node(); n.value = v; n.next = top; top = n; last = n; }
  public void pushPooled(int v) { if (v < 0) return; Node n = pool; if (n == null) n = new Node(); else pool = n.next; n.value = v; n.next = top; top = n; }
  public void recycle() { Node n = top; if (n != null) { top = n.next; n.next = pool; pool = n; } }
  public void undoLast() { if (last != null) last.value = -1; }
  public static void clearLast(Pooled p) { if (last != null) last.value = -1; }
  public static Pooled restart() { if (last != null) last.value = -1; return new Pooled(); }
  public void touchLast() { if (last != null && top != null) last.uses++; }
  public void pushLast() { if (last != null) push(last.value); }
  public void remember() { if (top != null) SCRATCH.value = top.value; }
  public void counted() { CALLS[0]++; if (top != null) top = top.next; }
  public void markAndSpoil() { last = top; if (last != null) last.value = -1; }
}
