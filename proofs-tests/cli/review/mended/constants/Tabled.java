// SPDX-License-Identifier: Apache-2.0
/** An invalid object lies in a public array. */
public final class Tabled {
  public static final Tabled[] ALL = {new Tabled(1), new Tabled(0)};
  private final int parts;
  private Tabled(int parts) { this.parts = parts; }

  public int share() { return 100 / parts; }

  public boolean repOK() { return parts > 0; }
}
