// SPDX-License-Identifier: Apache-2.0
/** A nested class changes a cell of its constant after it has made it. */
public class Dice {
  public static final class Presets {
    public static final Dice LOADED = new Dice();
    static { LOADED.weights[0] = 0; }
  }
  private final int[] weights = {1, 1};
  public int odds() { return 100 / weights[0]; }
  boolean repOK() { return weights != null && weights.length == 2 && weights[0] > 0; }
}
