// SPDX-License-Identifier: Apache-2.0
/** The initializer reads the clock beside a valid constant. */
public class Stamped {
  static final long LOADED = System.nanoTime();
  public static final Stamped HALF = new Stamped(2);
  private final int parts;
  private Stamped(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
