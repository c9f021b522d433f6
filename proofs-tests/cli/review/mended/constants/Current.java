// SPDX-License-Identifier: Apache-2.0
/** A static field that is not final starts with an invalid object. */
public final class Current {
  public static Current current = new Current(0);
  private final int parts;
  private Current(int parts) { this.parts = parts; }
  public static Current of(int parts) { return new Current(Math.max(1, parts)); }

  public int share() { return 100 / parts; }

  public boolean repOK() { return parts > 0; }
}
