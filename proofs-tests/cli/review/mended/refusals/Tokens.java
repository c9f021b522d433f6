// SPDX-License-Identifier: Apache-2.0
/** The constructor takes a number of tokens, and take refuses if none is left. */
public class Tokens {
  private int left;

  public Tokens(int count) { left = Math.max(1, count); }

  public void take() {
    if (left == 0) throw new IllegalStateException();
    left--;
  }

  public boolean repOK() { return left >= 0; }
}
