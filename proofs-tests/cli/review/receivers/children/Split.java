// SPDX-License-Identifier: Apache-2.0
// A split with two halves of its own type.
public class Split {
  Split parent;
  Split left;
  Split right;
  int size;
  private boolean holds(Split s) { return s == null || (s.parent == this && s.size <= size); }
  public boolean valid() { return holds(left) && holds(right); }
  public void swap() { Split s = left; left = right; right = s; }
  public void grow(int to) { if (to > size) size = to; }
  public void closeLeft() { left = null; }
  public void growLeft() { if (left != null && left != this) left.size = size; }
}
