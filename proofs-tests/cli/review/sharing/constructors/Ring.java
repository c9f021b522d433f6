// SPDX-License-Identifier: Apache-2.0
// A constructor that may refuse its argument and links itself after the test.
public class Ring {
  private int n;
  boolean valid() { return n > 0; }
  public void set(int v) { if (v > 0) n = v; }
  private Ring next;
  public Ring(int v) { if (v <= 0) throw new IllegalArgumentException(); n = v; next = this; }
}
