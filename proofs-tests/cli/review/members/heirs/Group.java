// SPDX-License-Identifier: Apache-2.0
// A group that is a shape itself, and whose members know their group.
public class Group extends Shape {
  private Shape first;
  public boolean valid() { return first == null || (first.group == this && first.next == null); }
  public void add(Shape s) { if (s != null && first == null && s.group == null && s.next == null) { s.group = this; first = s; } }
  public void ungroup() { if (group != this) group = null; }
  public void leave() { if (group != null) { group.first = null; group = null; } }
}
class Shape { Group group; Shape next; }
