// SPDX-License-Identifier: Apache-2.0
/** One constant of the enum is not valid. */
public enum Coin {
  ONE(1),
  NONE(0);

  private final int cents;

  Coin(int cents) { this.cents = cents; }

  public int perDollar() { return 100 / cents; }

  public boolean repOK() { return cents > 0; }
}
