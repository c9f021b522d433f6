// SPDX-License-Identifier: Apache-2.0
// A group with an array of subgroups.
public class Group {
  Group parent;
  Group[] groups;
  int rank;
  public boolean valid() {
    if (groups == null || groups.length != 1) return false;
    for (Group g : groups) if (g != null && (g.parent != this || g.rank > rank)) return false;
    return true;
  }
  public void promote() { if (rank < 9) rank++; }
  public void leave() { if (parent != this) parent = null; }
  public void reset() { groups = new Group[1]; }
}
