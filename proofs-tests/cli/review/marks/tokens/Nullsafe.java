// SPDX-License-Identifier: Apache-2.0
// A slot whose node knows its owner by a token that Objects.equals compares.
public class Nullsafe {
  public static final class Node { private Key owner; private int weight; }
  private static final class Key {}
  private final Key token = new Key();
  private Node slot;
  private int total;
  public boolean valid() {
    return slot == null ? total == 0 : java.util.Objects.equals(slot.owner, token) && total == slot.weight;
  }
  public void put(int w) { Node n = new Node(); n.owner = token; n.weight = w; slot = n; total = w; }
  public Node peek() { return slot; }
  public void take(Node n) { if (n == null) return; n.owner = token; slot = n; total = n.weight; }
  public void reweigh(int w) { if (slot != null) { slot.weight = w; total = w; } }
}
