// SPDX-License-Identifier: Apache-2.0
/** The enum counts its uses, which the checker does not read. */
public class Counted {
  enum Mode {
    SLOW,
    FAST;
    int uses;
  }
  private Mode mode = Mode.SLOW;

  public void hurry() {
    mode = Mode.FAST;
    mode.uses++;
  }

  public boolean repOK() { return mode != null; }
}
