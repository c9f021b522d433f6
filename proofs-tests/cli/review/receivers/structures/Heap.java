// SPDX-License-Identifier: Apache-2.0
// A heap that is its own node, with parents and a recursive invariant.
public class Heap {
  Heap parent;
  Heap left;
  Heap right;
  int key;
  private boolean holds(Heap h) { return h == null || (h.parent == this && h.key > key && h.valid()); }
  public boolean valid() { return holds(left) && holds(right); }
  public void mirror() { Heap h = left; left = right; right = h; }
  public void prune() { left = null; }
  public void orphanLeft() { if (left != null) left.parent = null; }
}
