// SPDX-License-Identifier: Apache-2.0
// A constructor that may refuse its argument and keeps a lambda in a field.
public class Hook {
  private int n;
  boolean valid() { return n > 0; }
  public void set(int v) { if (v > 0) n = v; }
  private final Runnable reset = () -> n = 1;
  public Hook(int v) { if (v <= 0) throw new IllegalArgumentException(); n = v; }
}
