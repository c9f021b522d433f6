// SPDX-License-Identifier: Apache-2.0
// A constructor that may refuse its argument and keeps a second object that is not valid.
public class Spare {
  private int n;
  boolean valid() { return n > 0; }
  public void set(int v) { if (v > 0) n = v; }
  Spare spare;
  private Spare() {}
  public Spare(int v) { if (v <= 0) throw new IllegalArgumentException(); n = v; spare = new Spare(); }
}
