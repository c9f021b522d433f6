// SPDX-License-Identifier: Apache-2.0
// A slot whose node knows its owner through a getter of type Object.
public class Self {
  public static final class Node { private Object owner; private int weight; }
  private Node slot;
  private int total;
  private Object self() { return this; }
  public boolean valid() { return slot == null ? total == 0 : slot.owner == self() && total == slot.weight; }
  public void put(int w) { Node n = new Node(); n.owner = self(); n.weight = w; slot = n; total = w; }
  public Node peek() { return slot; }
  public void take(Node n) { if (n == null) return; n.owner = self(); slot = n; total = n.weight; }
  public void takeFree(Node n) {
    if (n == null || n.owner != null) return;
    n.owner = self(); slot = n; total = n.weight;
  }
  public void reweigh(int w) { if (slot != null) { slot.weight = w; total = w; } }
}
