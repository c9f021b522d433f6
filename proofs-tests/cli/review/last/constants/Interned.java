// SPDX-License-Identifier: Apache-2.0
/** A loop fills a public table with valid objects. */
public class Interned {
  public static final Interned[] SMALL = new Interned[12];
  static {
    for (int i = 0; i < SMALL.length; i++) SMALL[i] = new Interned(i + 1);
  }
  private final int parts;
  private Interned(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
