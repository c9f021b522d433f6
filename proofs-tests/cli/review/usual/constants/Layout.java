// SPDX-License-Identifier: Apache-2.0
/** A builder with a constant of its own makes the objects. */
public class Layout {
  public static final Layout SINGLE = new Layout(1);
  public static final class Builder {
    public static final String NAME = "layout".toUpperCase();
    private int parts = 1;
    public void parts(int n) { parts = n; }
    public Layout build() { return new Layout(Math.max(1, parts)); }
  }
  private final int parts;
  private Layout(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
