// SPDX-License-Identifier: Apache-2.0
/** The enclosing class holds a valid constant of the checked one. */
public class Fees {
  public static final Fee HALF = new Fee(2);
  public static final class Fee {
    public static Fee of(int parts) { return new Fee(Math.max(1, parts)); }
    private final int parts;
    private Fee(int parts) { this.parts = parts; }
    public int share() { return 100 / parts; }
    boolean repOK() { return parts > 0; }
  }
}
