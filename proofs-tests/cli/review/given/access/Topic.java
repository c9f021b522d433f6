// SPDX-License-Identifier: Apache-2.0
// A chain of objects of the class, which the invariant descends through a getter.
public class Topic {
  Topic sub;
  Topic parent;
  int depth;
  Topic sub() { return sub; }
  public boolean valid() { Topic s = java.util.Objects.requireNonNull(this).sub(); return depth >= 0 && (s == null || (s.parent == this && s.depth > depth && s.valid())); }
  public void prune() { sub = null; }
  public void grow() { if (sub == null && depth < 100) { Topic t = new Topic(); t.parent = this; t.depth = depth + 1; sub = t; } }
  public void growFlat() { Topic t = new Topic(); t.parent = this; t.depth = depth; sub = t; }
  public void sinkParent() { if (parent != null && parent != this && sub == null) parent.depth = -1; }
  public int depth() { return depth; }
}
