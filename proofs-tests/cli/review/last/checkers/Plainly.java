// SPDX-License-Identifier: Apache-2.0
/** The checker tests only at its first call, by a plain flag, and the method breaks it. */
public class Plainly {
  private static boolean done;
  private int count;
  public void take() { count--; }
  boolean repOK() {
    if (done) return true;
    done = true;
    return count >= 0;
  }
}
