// SPDX-License-Identifier: Apache-2.0
/** The checker of a valid constant reads a setting that only grows. */
public final class Limited {
  private static int most = 10;
  public static final Limited FIVE = new Limited();
  private final int value;
  private Limited() { value = 5; }

  public int value() { return value; }

  public boolean repOK() { return value >= 0 && value <= most; }
}
