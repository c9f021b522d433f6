// SPDX-License-Identifier: Apache-2.0
// A constructor that may refuse its argument and stores nothing.
public class Plain {
  private int n;
  boolean valid() { return n > 0; }
  public void set(int v) { if (v > 0) n = v; }
  public Plain(int v) { if (v <= 0) throw new IllegalArgumentException(); n = v; }
}
