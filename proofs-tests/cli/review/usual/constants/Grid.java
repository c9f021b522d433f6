// SPDX-License-Identifier: Apache-2.0
/** A nested enum makes an invalid object for each constant. */
public class Grid {
  public enum Preset {
    SMALL,
    LARGE;
    private final Grid grid = new Grid(ordinal() * 4);
    public Grid grid() { return grid; }
  }
  private final int parts;
  private Grid(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
