// SPDX-License-Identifier: Apache-2.0
// A slot whose node has an owner and a payload, with a token for the owner.
public class Locked {
  public static final class Node { private Object owner; private Object value; private int weight; }
  private final Object token = new Object();
  private Node slot;
  private Object current;
  private int total;
  public boolean valid() {
    return slot == null ? total == 0
        : slot.owner == token && slot.value == current && total == slot.weight;
  }
  public void put(Object v, int w) {
    Node n = new Node(); n.owner = token; n.value = v; n.weight = w; slot = n; current = v; total = w;
  }
  public Node peek() { return slot; }
  public void takeEmpty(Node n) {
    if (n == null || n.value != null) return;
    n.owner = token; slot = n; current = null; total = n.weight;
  }
  public void takeFree(Node n) {
    if (n == null || n.owner != null) return;
    n.owner = token; slot = n; current = n.value; total = n.weight;
  }
  public void reweigh(int w) { if (slot != null) { slot.weight = w; total = w; } }
}
