// SPDX-License-Identifier: Apache-2.0
/** One of the methods with two objects is faulty. */
public class Purse {
  private int coins;

  public void fill() { coins = 5; }

  public void give(Purse to) {
    if (to != null && coins > 0 && to.coins < 9) {
      coins--;
      to.coins++;
    }
  }

  public void spill(Purse to) {
    if (to != null) to.coins -= coins;
  }

  public boolean repOK() { return coins >= 0; }
}
