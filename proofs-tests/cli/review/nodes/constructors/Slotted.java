// SPDX-License-Identifier: Apache-2.0
// A constructor that stores itself in an array and may refuse its argument.
public final class Slotted {
  private int size;

  boolean valid() { return size > 0; }

  public Slotted(Slotted[] all, int size) {
    if (all != null && all.length > 0) all[0] = this;
    if (size <= 0) throw new IllegalArgumentException();
    this.size = size;
  }
}
