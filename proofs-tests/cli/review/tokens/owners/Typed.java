// SPDX-License-Identifier: Apache-2.0
// A slot whose node knows its owner by a token of its own class.
public class Typed {
  public static final class Node { private Key owner; private int weight; }
  private Node slot;
  private int total;
  private static final class Key {}
  private final Key key = new Key();
  public boolean valid() { return slot == null ? total == 0 : slot.owner == key && total == slot.weight; }
  public void put(int w) { Node n = new Node(); n.owner = key; n.weight = w; slot = n; total = w; }
  public Node peek() { return slot; }
  public void take(Node n) { if (n == null) return; n.owner = key; slot = n; total = n.weight; }
  public void takeFree(Node n) {
    if (n == null || n.owner != null) return;
    n.owner = key; slot = n; total = n.weight;
  }
  public void reweigh(int w) { if (slot != null) { slot.weight = w; total = w; } }
}
