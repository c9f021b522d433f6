// SPDX-License-Identifier: Apache-2.0
// A constructor that stores itself in its parent and may refuse its argument.
public final class Child {
  private Child last;

  public Child last() { return last; }
  private int size;

  boolean valid() { return size > 0; }

  public Child(Child parent, int size) {
    if (parent != null) parent.last = this;
    if (size <= 0) throw new IllegalArgumentException();
    this.size = size;
  }
}
