// SPDX-License-Identifier: Apache-2.0
/** The public field of the singleton holds a box with a getter of its array. */
public class Boxes {
  public static final class Box {
    private final int[] weights = {1};
    public int[] weights() { return weights; }
  }
  public static final Boxes INSTANCE = new Boxes();
  private Boxes() {}
  public final Box box = new Box();
  public int share() { return 100 / box.weights[0]; }
  boolean repOK() {
    return box != null && box.weights != null && box.weights.length == 1 && box.weights[0] > 0;
  }
}
