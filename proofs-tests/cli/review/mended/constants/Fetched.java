// SPDX-License-Identifier: Apache-2.0
/** A getter returns an invalid private constant. */
public final class Fetched {
  private static final Fetched NONE = new Fetched(0);
  private final int parts;
  private Fetched(int parts) { this.parts = parts; }

  public static Fetched none() { return NONE; }

  public int share() { return 100 / parts; }

  public boolean repOK() { return parts > 0; }
}
