// SPDX-License-Identifier: Apache-2.0
// A project with a list of subprojects, which a loop checks one level deep.
public class Project {
  Project parent;
  Project first;
  Project next;
  int count;
  int due;
  int color;
  public boolean valid() {
    int n = 0;
    for (Project p = first; p != null; p = p.next) if (++n > count || p.parent != this || p.due > due) return false;
    return n == count;
  }
  public void postpone(int to) { if (to > due) due = to; }
  public void detach() { if (parent != this) parent = null; }
  public void cutSiblings() { if (parent != this) next = null; }
  public void advance(int to) { due = to; }
  public void paint(int c) { color = c; }
  public void clear() { first = null; count = 0; }
  public void postponeOther(Project p, int to) { if (p != null && p.parent != this && to > p.due) p.due = to; }
}
