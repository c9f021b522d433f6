// SPDX-License-Identifier: Apache-2.0
package judge;

/** Ends the endless loops of a mutant. */
public final class Fuel {
  private static final int OF_CALL = 2000;
  private static int left;

  /** The call is taken to be endless. */
  static final class Spent extends Error {
    private static final long serialVersionUID = 1;
  }

  private Fuel() {}

  static void refill() { left = OF_CALL; }

  /** Each loop of a mutant calls this. */
  public static boolean burn() {
    if (--left < 0) throw new Spent();
    return true;
  }
}
