// SPDX-License-Identifier: Apache-2.0
/** An invalid constant lies in a nested class. */
public final class Held {
  public static final class Usual { public static final Held NONE = new Held(0); }
  private final int parts;
  private Held(int parts) { this.parts = parts; }

  public static Held of(int parts) { return new Held(Math.max(1, parts)); }

  public int share() { return 100 / parts; }

  public boolean repOK() { return parts > 0; }
}
