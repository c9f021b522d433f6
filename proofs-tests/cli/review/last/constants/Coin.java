// SPDX-License-Identifier: Apache-2.0
/** Each constant names a smaller one in a public field. */
public class Coin {
  public static final Coin CENT = new Coin(1, null);
  public static final Coin DIME = new Coin(10, CENT);
  public final Coin smaller;
  private final int cents;
  private Coin(int cents, Coin smaller) {
    this.cents = cents;
    this.smaller = smaller;
  }
  public int perDollar() { return 100 / cents; }
  boolean repOK() { return cents > 0; }
}
