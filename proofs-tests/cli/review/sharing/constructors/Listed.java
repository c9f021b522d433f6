// SPDX-License-Identifier: Apache-2.0
// A constructor that may refuse its argument and adds itself to a static list first.
public class Listed {
  private int n;
  boolean valid() { return n > 0; }
  public void set(int v) { if (v > 0) n = v; }
  static final java.util.List<Listed> ALL = new java.util.ArrayList<>();
  public Listed(int v) { ALL.add(this); if (v <= 0) throw new IllegalArgumentException(); n = v; }
}
