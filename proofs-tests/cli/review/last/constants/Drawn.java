// SPDX-License-Identifier: Apache-2.0
/** The constant depends on a static setting that a method changes. */
public class Drawn {
  private static int usual = 4;
  public static final Drawn DEFAULT = new Drawn(usual);
  public static void setUsual(int parts) { usual = parts; }
  private final int parts;
  private Drawn(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
