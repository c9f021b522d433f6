// SPDX-License-Identifier: Apache-2.0
// A constructor that may refuse its argument and registers itself through a helper first.
public class Helper {
  private int n;
  boolean valid() { return n > 0; }
  public void set(int v) { if (v > 0) n = v; }
  static Object last;
  private static void note(Object o) { last = o; }
  public Helper(int v) { note(this); if (v <= 0) throw new IllegalArgumentException(); n = v; }
}
