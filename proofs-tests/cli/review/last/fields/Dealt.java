// SPDX-License-Identifier: Apache-2.0
/** Objects with a public array leave only in an array. */
public class Dealt {
  public final int[] weights = {1};
  private Dealt() {}
  public static Dealt[] deal() { return new Dealt[] {new Dealt()}; }
  public int share() { return 100 / weights[0]; }
  boolean repOK() { return weights != null && weights.length == 1 && weights[0] > 0; }
}
