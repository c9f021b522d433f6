// SPDX-License-Identifier: Apache-2.0
/** A private table caches the usual values of an immutable class. */
public final class Level {
  private static final Level LOW = new Level(0);
  private final int value;
  private Level doubled;

  private Level(int value) { this.value = value; }

  public static Level of(int value) { return value <= 0 || value > 100 ? LOW : new Level(value); }

  public int twice() {
    if (doubled == null) doubled = new Level(Math.min(100, 2 * value));
    return doubled.value;
  }

  public boolean repOK() { return value >= 0 && value <= 100; }
}
