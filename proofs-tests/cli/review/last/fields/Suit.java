// SPDX-License-Identifier: Apache-2.0
/** An enum has a public number and a public text. */
public enum Suit {
  HEARTS(1, "h"),
  SPADES(2, "s");
  public final int rank;
  public final String sign;
  Suit(int rank, String sign) {
    this.rank = rank;
    this.sign = sign;
  }
  public int share() { return 100 / rank; }
  boolean repOK() { return rank > 0 && sign != null; }
}
