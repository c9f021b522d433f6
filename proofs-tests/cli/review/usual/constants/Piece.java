// SPDX-License-Identifier: Apache-2.0
/** A getter makes an array from the public factory and a private constant. */
public class Piece {
  private static final Piece WHOLE = new Piece(1);
  public static Piece of(int parts) { return new Piece(Math.max(1, parts)); }
  public static Piece[] usual() { return new Piece[] {WHOLE, of(2)}; }
  private final int parts;
  private Piece(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
