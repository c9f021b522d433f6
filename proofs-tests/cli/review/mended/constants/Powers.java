// SPDX-License-Identifier: Apache-2.0
/** The initializer has a long loop, and then makes an invalid constant. */
public final class Powers {
  private static final int[] TABLE = new int[300];
  static {
    for (int i = 0; i < 300; i++) TABLE[i] = i * i;
  }
  public static final Powers FIRST = new Powers(TABLE[0]);
  private final int parts;
  private Powers(int parts) { this.parts = parts; }

  public int share() { return 100 / parts; }

  public boolean repOK() { return parts > 0; }
}
