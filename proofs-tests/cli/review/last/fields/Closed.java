// SPDX-License-Identifier: Apache-2.0
/** The array of the singleton is private. */
public class Closed {
  public static final Closed INSTANCE = new Closed();
  private Closed() {}
  private final int[] weights = {1};
  public int share() { return 100 / weights[0]; }
  boolean repOK() { return weights != null && weights.length == 1 && weights[0] > 0; }
}
