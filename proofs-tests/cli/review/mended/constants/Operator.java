// SPDX-License-Identifier: Apache-2.0
/** The constants have bodies. */
public enum Operator {
  PLUS(1) {
    int unit() { return 0; }
  },
  TIMES(2) {
    int unit() { return 1; }
  };
  private final int rank;
  Operator(int rank) { this.rank = rank; }
  abstract int unit();

  public int weight() { return 10 / rank; }

  public boolean repOK() { return rank > 0; }
}
