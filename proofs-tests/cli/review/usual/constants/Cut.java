// SPDX-License-Identifier: Apache-2.0
/** A getter makes a list from the public factory and an invalid private constant. */
public class Cut {
  private static final Cut WHOLE = new Cut(0);
  public static Cut of(int parts) { return new Cut(Math.max(1, parts)); }
  public static Cut[] usual() { return new Cut[] {WHOLE, of(2)}; }
  private final int parts;
  private Cut(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
