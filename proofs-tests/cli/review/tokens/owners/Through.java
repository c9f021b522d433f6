// SPDX-License-Identifier: Apache-2.0
// A slot whose node knows its owner as an Object whose slot the checker reads.
public class Through {
  public static final class Node { private Object owner; private int weight; }
  private Node slot;
  private int total;
  public boolean valid() {
    return slot == null ? total == 0 : slot.owner instanceof Through o && o.slot == slot && total == slot.weight;
  }
  public void put(int w) { Node n = new Node(); n.owner = this; n.weight = w; slot = n; total = w; }
  public Node peek() { return slot; }
  public void take(Node n) { if (n == null) return; n.owner = this; slot = n; total = n.weight; }
  public void takeFree(Node n) {
    if (n == null || n.owner != null) return;
    n.owner = this; slot = n; total = n.weight;
  }
  public void reweigh(int w) { if (slot != null) { slot.weight = w; total = w; } }
}
