// SPDX-License-Identifier: Apache-2.0
// An outline with a list of children, which takes further outlines.
public class Outline {
  Outline parent;
  Outline first;
  Outline next;
  public boolean valid() {
    int n = 0;
    for (Outline o = first; o != null; o = o.next) if (++n > 2 || o.parent != this) return false;
    return true;
  }
  public void take(Outline o) { if (o != null && o.parent != o && first == null) { o.parent = this; o.next = null; first = o; } }
  public void takeFree(Outline o) { if (o != null && o.parent == null && first == null) { o.parent = this; o.next = null; first = o; } }
  public void takeUnmarked(Outline o) { if (o != null && o.parent == null) first = o; }
}
