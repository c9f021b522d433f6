// SPDX-License-Identifier: Apache-2.0
/** A void checker throws on a constant. */
public final class Throwing {
  public static final Throwing NONE = new Throwing(0);
  private final int parts;
  private Throwing(int parts) { this.parts = parts; }

  public static Throwing of(int parts) { return new Throwing(Math.max(1, parts)); }

  public int share() { return 100 / parts; }

  public void repOK() {
    if (parts <= 0) throw new IllegalStateException();
  }
}
