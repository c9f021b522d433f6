// SPDX-License-Identifier: Apache-2.0
// A slot whose node has an owner and a state.
public class State {
  public static final class Node { private State owner; private Mode value; private int weight; }
  public enum Mode { ON, OFF }
  private Node slot;
  private Mode current;
  private int total;
  public boolean valid() {
    return slot == null ? total == 0
        : slot.owner == this && slot.value == current && total == slot.weight;
  }
  public void put(Mode v, int w) {
    Node n = new Node(); n.owner = this; n.value = v; n.weight = w; slot = n; current = v; total = w;
  }
  public Node peek() { return slot; }
  public void takeEmpty(Node n) {
    if (n == null || n.value != null) return;
    n.owner = this; slot = n; current = null; total = n.weight;
  }
  public void takeFree(Node n) {
    if (n == null || n.owner != null) return;
    n.owner = this; slot = n; current = n.value; total = n.weight;
  }
  public void reweigh(int w) { if (slot != null) { slot.weight = w; total = w; } }
}
