// SPDX-License-Identifier: Apache-2.0
// A tree that is its own node, with a parent that the checker compares but does not descend.
public class Section {
  private int weight;
  private Section parent, child;

  boolean valid() { return weight >= 0 && (child == null || (child.parent == this && child.valid())); }

  // The new parent has a negative weight if this one has none.
  public void wrap() {
    if (parent != null) return;
    Section p = new Section();
    p.weight = weight - 1;
    p.child = this;
    parent = p;
  }

  // The new parent lacks the test of its child's link.
  public void wrapWith(Section other) {
    if (parent != null || other == null || other == this) return;
    Section p = new Section();
    p.child = other;
    parent = p;
  }

  // The detached child goes to the caller with a negative weight.
  public Section[] split() {
    Section c = child;
    if (c == null) return null;
    child = null;
    c.weight--;
    return new Section[] {this, c};
  }

  public Section detach() { Section c = child; if (c != null) { child = null; c.weight--; } return c; }
  public void chargeParent() { if (parent != null && parent != this && parent.weight == 0) parent.weight--; }
  public void addChild() { if (child == null) { child = new Section(); child.parent = this; } }
  public void clearWeight() { weight = 0; }
  public Section parent() { return parent; }
}
