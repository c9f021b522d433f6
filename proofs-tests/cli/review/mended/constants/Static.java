// SPDX-License-Identifier: Apache-2.0
/** A static checker is false of a constant. */
public final class Static {
  public static final Static NONE = new Static(0);
  private final int parts;
  private Static(int parts) { this.parts = parts; }

  public static Static of(int parts) { return new Static(Math.max(1, parts)); }

  public int share() { return 100 / parts; }

  public static boolean repOK(Static self) { return self.parts > 0; }
}
