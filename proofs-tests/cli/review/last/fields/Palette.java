// SPDX-License-Identifier: Apache-2.0
/** The enclosing class holds the constant whose array is public. */
public class Palette {
  public static final Color RED = new Color();
  public static final class Color {
    public final int[] weights = {1};
    private Color() {}
    public int share() { return 100 / weights[0]; }
    boolean repOK() { return weights != null && weights.length == 1 && weights[0] > 0; }
  }
}
