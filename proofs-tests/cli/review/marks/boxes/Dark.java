// SPDX-License-Identifier: Apache-2.0
// A box without owners, whose checker compares an enum with a constant.
public class Dark {
  public static final class Node { private Color key; private int uses; }
  public enum Color { RED, BLACK }
  private Node head;
  private Color top;
  public boolean valid() { return head == null || (head.uses >= 0 && head.key != Color.RED); }
  public Node put(Color k) {
    if (k == Color.RED) return null; head = new Node(); head.key = k; head.uses = 1; top = k;
    return head;
  }
  public void reset(Node n) { if (n != null) n.uses = 0; }
}
