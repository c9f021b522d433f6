// SPDX-License-Identifier: Apache-2.0
/** The singleton counts in a private array. */
public class Scores {
  public static final Scores INSTANCE = new Scores();
  private Scores() {}
  private final int[] hits = {0, 0};
  public void hit() {
    if (hits[0] < hits[1])
      hits[0]++;
    else if (hits[1] < 9)
      hits[1]++;
  }
  boolean repOK() { return hits[0] <= hits[1]; }
}
