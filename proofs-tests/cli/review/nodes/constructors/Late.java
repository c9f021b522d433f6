// SPDX-License-Identifier: Apache-2.0
// A constructor that registers itself after the test and may refuse its argument.
public final class Late {
  static Late latest;
  private int size;

  boolean valid() { return size > 0; }

  public Late(boolean listed, int size) {
    if (size <= 0) throw new IllegalArgumentException();
    this.size = size;
    if (listed) latest = this;
  }
}
