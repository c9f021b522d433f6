// SPDX-License-Identifier: Apache-2.0
// A slot whose handles are tested against its token.
public class Handle {
  public static final class Node { private Object owner; private int weight; }
  private final Object token = new Object();
  private Node slot;
  public boolean valid() { return slot == null || (slot.owner == token && slot.weight >= 0); }
  public Node put() { Node n = new Node(); n.owner = token; n.weight = 1; slot = n; return n; }
  public void clear(Node n) { if (n != null && n.owner == token) n.weight = 0; }
  public void remove(Node n) { if (n != null && n.owner == token) { n.owner = null; slot = null; } }
  public void drop(Node n) { if (n != null) { n.owner = null; if (n == slot) slot = null; } }
  public void spoil(Node n) { if (n != null && n.owner != token) n.weight = -1; }
  public void empty() { if (slot != null) { slot.owner = null; slot = null; } }
}
