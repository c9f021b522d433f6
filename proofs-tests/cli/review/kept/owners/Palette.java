// SPDX-License-Identifier: Apache-2.0
/** The objects choose among constant tables that nothing writes. */
public class Palette {
  private static final int[] LIGHT = {1, 2}, DARK = {3, 4};
  private int[] shades = LIGHT;

  public void darken() { shades = DARK; }

  public int first() { return shades[0]; }

  public boolean repOK() { return shades != null && shades.length == 2 && shades[0] > 0; }
}
