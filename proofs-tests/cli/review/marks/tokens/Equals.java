// SPDX-License-Identifier: Apache-2.0
// A slot whose node knows its owner by a token that Object.equals compares.
public class Equals {
  public static final class Node { private Object owner; private int weight; }
  private final Object token = new Object();
  private Node slot;
  private int total;
  public boolean valid() {
    return slot == null ? total == 0 : token.equals(slot.owner) && total == slot.weight;
  }
  public void put(int w) { Node n = new Node(); n.owner = token; n.weight = w; slot = n; total = w; }
  public Node peek() { return slot; }
  public void take(Node n) { if (n == null) return; n.owner = token; slot = n; total = n.weight; }
  public void reweigh(int w) { if (slot != null) { slot.weight = w; total = w; } }
}
