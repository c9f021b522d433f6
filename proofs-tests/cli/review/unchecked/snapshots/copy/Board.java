// SPDX-License-Identifier: Apache-2.0
package copy;

/** An image holds a copy of the cells, so any board may load it. */
public class Board {
  public static final class Image {
    private final char[] cells;
    private final int moves;

    private Image(char[] cells, int moves) { this.cells = cells; this.moves = moves; }
  }

  private final char[] cells;
  private int moves;

  public Board(int size) {
    if (size < 1 || size > 9) throw new IllegalArgumentException();
    cells = new char[size];
  }

  public Image image() { return new Image(java.util.Arrays.copyOf(cells, cells.length), moves); }

  public void load(Image image) {
    for (int i = 0; i < cells.length; i++) cells[i] = image.cells[i];
    moves = image.moves;
  }
}
