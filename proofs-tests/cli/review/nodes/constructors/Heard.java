// SPDX-License-Identifier: Apache-2.0
// A constructor that registers an inner object and may refuse its argument.
public final class Heard {
  class Listener { Heard source() { return Heard.this; } }

  static Listener listener;
  private int size;

  boolean valid() { return size > 0; }

  public Heard(boolean listed, int size) {
    if (listed) listener = new Listener();
    if (size <= 0) throw new IllegalArgumentException();
    this.size = size;
  }
}
