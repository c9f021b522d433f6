// SPDX-License-Identifier: Apache-2.0
// A constructor that registers an entry that holds it and may refuse its argument.
public final class Boxed {
  static class Entry { Boxed item; }

  static Entry latest;
  private int size;

  boolean valid() { return size > 0; }

  public Boxed(boolean listed, int size) {
    Entry e = new Entry(); e.item = this; if (listed) latest = e;
    if (size <= 0) throw new IllegalArgumentException();
    this.size = size;
  }
}
