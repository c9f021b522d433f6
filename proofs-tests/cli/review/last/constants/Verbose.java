// SPDX-License-Identifier: Apache-2.0
/** The initializer reads two flags beside a valid constant. */
public class Verbose {
  static final boolean DEBUG = Boolean.getBoolean("debug");
  static final String HOME = System.getProperty("home", ".");
  public static final Verbose HALF = new Verbose(2);
  private final int parts;
  private Verbose(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
