// SPDX-License-Identifier: Apache-2.0
// A constructor that stores itself in its own part and may refuse its argument.
public final class Selfish {
  static class Part { Selfish whole; }

  private final Part part = new Part();
  private int size;

  boolean valid() { return size > 0; }

  public Selfish(boolean linked, int size) {
    if (linked) part.whole = this;
    if (size <= 0) throw new IllegalArgumentException();
    this.size = size;
  }
}
