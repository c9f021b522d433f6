// SPDX-License-Identifier: Apache-2.0
// A constructor that may refuse its argument and stores itself in a static field first.
public class Latest {
  private int n;
  boolean valid() { return n > 0; }
  public void set(int v) { if (v > 0) n = v; }
  static Latest last;
  public Latest(int v) { last = this; if (v <= 0) throw new IllegalArgumentException(); n = v; }
}
