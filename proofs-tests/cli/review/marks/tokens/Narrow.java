// SPDX-License-Identifier: Apache-2.0
// A slot whose node knows its owner by a typed field and an untyped token.
public class Narrow {
  public static final class Node { private Key owner; private int weight; }
  private static final class Key {}
  private final Object token = new Key();
  private Node slot;
  private int total;
  public boolean valid() {
    return slot == null ? total == 0 : slot.owner == token && total == slot.weight;
  }
  public void put(int w) { Node n = new Node(); n.owner = (Key) token; n.weight = w; slot = n; total = w; }
  public Node peek() { return slot; }
  public void take(Node n) { if (n == null) return; n.owner = (Key) token; slot = n; total = n.weight; }
  public void reweigh(int w) { if (slot != null) { slot.weight = w; total = w; } }
}
