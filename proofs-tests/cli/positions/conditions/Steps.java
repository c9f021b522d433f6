import java.util.Arrays;

/** Strictly rising numbers in an array that is longer than the search's bound. */
public class Steps {
  private int[] cells = new int[500];
  private int used;

  boolean valid() {
    if (cells == null || cells.length == 0 || used < 0 || used > cells.length) return false;
    for (int i = 1; i < used; i++)
      if (cells[i - 1] >= cells[i]) return false;
    return true;
  }

  public void append(int value) {
    if (used > 0 && value <= cells[used - 1]) return;
    if (used == cells.length) cells = Arrays.copyOf(cells, 2 * cells.length);
    cells[used++] = value;
  }

  public void reserve_doublesAnyArray() {
    cells = Arrays.copyOf(cells, 2 * cells.length);
  }

  public void prepend(int value) {
    if (used == cells.length || used > 0 && value >= cells[0]) return;
    System.arraycopy(cells, 0, cells, 1, used++);
    cells[0] = value;
  }

  public void prepend_smears(int value) {
    if (used == cells.length || used < 300 || value >= cells[0]) return;
    for (int i = 0; i < used; i++) cells[i + 1] = cells[i];
    cells[0] = value;
    used++;
  }

  public void number() {
    for (int i = 0; i < used; i++) cells[i] = i;
  }

  public void number_wraps() {
    for (int i = 0; i < used; i++) cells[i] = 5_000_000 * i;
  }
}
