// SPDX-License-Identifier: Apache-2.0
/** A getter makes the singleton with the public array on demand. */
public class Lazily {
  private static Lazily instance;
  public final int[] weights = {1};
  private Lazily() {}
  public static Lazily get() {
    if (instance == null) instance = new Lazily();
    return instance;
  }
  public int share() { return 100 / weights[0]; }
  boolean repOK() { return weights != null && weights.length == 1 && weights[0] > 0; }
}
