// SPDX-License-Identifier: Apache-2.0
/** The initializer reads a property, and then makes an invalid constant. */
public final class Unset {
  private static final int SCALE = Integer.getInteger("scale", 1);
  public static final Unset NONE = new Unset(0);
  private final int parts;
  private Unset(int parts) { this.parts = parts; }

  public static Unset of(int parts) { return new Unset(Math.max(1, parts)); }

  public int share() { return 100 / parts; }

  public boolean repOK() { return parts > 0; }
}
