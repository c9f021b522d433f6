// SPDX-License-Identifier: Apache-2.0
/** A nested class makes its constant with the public constructor. */
public class Common {
  public static final class Usual { public static final Common HALF = new Common(2); }
  private final int parts;
  public Common(int parts) { this.parts = Math.max(1, parts); }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
