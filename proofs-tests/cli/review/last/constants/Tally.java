// SPDX-License-Identifier: Apache-2.0
/** The constant of the enum counts in a private array. */
public enum Tally {
  INSTANCE;
  private final int[] hits = {0};
  public void hit() {
    if (hits[0] < 9) hits[0]++;
  }
  boolean repOK() { return hits[0] >= 0; }
}
