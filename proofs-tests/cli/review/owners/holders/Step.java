// SPDX-License-Identifier: Apache-2.0
// A sorted list that is its own node and checks its back link.
public class Step {
  private int key;
  private Step next, prev, spare;

  boolean valid() { return next == null || (next.prev == this && key < next.key && next.valid()); }

  // The new first node may have too large a key.
  public void prepend(int k) {
    if (prev != null) return;
    Step s = new Step();
    s.key = k;
    s.next = this;
    prev = s;
  }

  // The node that is cut off keeps its successor, whose back link now leads elsewhere.
  public void park() {
    if (next == null) return;
    spare = next;
    next = spare.next;
    if (next != null) next.prev = this;
  }

  public Step prepended(int k) { Step s = new Step(); s.key = k; s.next = this; prev = s; return s; }
  public void cut() { if (next != null) { next.prev = null; next = null; } }
}
