// SPDX-License-Identifier: Apache-2.0
/** The checker explains a failure with a formatted text. */
public class Wallet {
  private int cents;

  public void spend(int amount) {
    if (amount >= 0 && amount <= cents) cents -= amount;
  }

  public void fill() { cents = 500; }

  public boolean repOK() {
    if (cents < 0) {
      System.err.println(String.format("negative: %d", cents));
      return false;
    }
    return true;
  }
}
