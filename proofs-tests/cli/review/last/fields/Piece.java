// SPDX-License-Identifier: Apache-2.0
/** Each constant of the enum has a public array. */
public enum Piece {
  PAWN(1),
  ROOK(5);
  public final int[] weights;
  Piece(int weight) { weights = new int[] {weight}; }
  public int share() { return 100 / weights[0]; }
  boolean repOK() { return weights != null && weights.length == 1 && weights[0] > 0; }
}
