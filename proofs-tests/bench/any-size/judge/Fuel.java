// SPDX-License-Identifier: Apache-2.0
/** A limit on calls and iterations, so that "does not end" is the same ruling on every machine. */
public final class Fuel {
  /** The end of the fuel. It has no stack trace, which would be costly in a deep recursion. */
  static final class Exhausted extends Error {
    private static final long serialVersionUID = 1;

    Exhausted() {
      super(null, null, false, false);
    }
  }

  private static int left;

  private Fuel() {}

  static void fill(int steps) {
    left = steps;
  }

  public static void burn() {
    if (--left < 0) throw new Exhausted();
  }
}
