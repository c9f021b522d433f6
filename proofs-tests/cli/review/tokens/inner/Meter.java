// SPDX-License-Identifier: Apache-2.0
// An inner helper in a class whose node knows its owner.
public class Meter {
  private static final class Node { Meter owner; }
  private final class Count { int step = 1; void reset() { size = 0; } }
  private final Count count = new Count();
  private Node head;
  private int size;
  public boolean valid() {
    return count != null && count.step > 0 && size >= 0 && (head == null || head.owner == this);
  }
  public void open(int n) { if (n >= 0) { Node h = new Node(); h.owner = this; head = h; size = n; } }
  public void reset() { count.reset(); }
  public void step(int n) { if (n > 0) count.step = n; }
}
